// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Compressor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** The JDK's deflate (RFC 1951) at its fastest level, without a header or checksum. */
public final class Deflate implements Compressor {
  /** The output of one native call. Garbage collection has to wait until such a call returns. */
  private static final int CHUNK_BYTES = 32 << 10;

  /** How far back deflate can refer to earlier data. */
  private static final int WINDOW_BYTES = 32 << 10;

  /** Creates the compressor, which is thread-safe. */
  public Deflate() {}

  @Override
  public Bytes compress(Bytes data, int from, int to) {
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, /* nowrap= */ true)) {
      int earlier = Math.min(from, WINDOW_BYTES);
      deflater.setDictionary(data.slice(from - earlier, earlier).asByteBuffer());
      deflater.setInput(data.slice(from, to - from).asByteBuffer());
      if (to == data.length()) {
        deflater.finish();
      }
      // Flushing ends the output at a byte boundary, where the next segment can start.
      List<Bytes> chunks = new ArrayList<>();
      int filled;
      do {
        byte[] chunk = new byte[CHUNK_BYTES];
        filled = deflater.deflate(chunk, 0, CHUNK_BYTES, Deflater.SYNC_FLUSH);
        chunks.add(Bytes.wrap(chunk, 0, filled));
      } while (to == data.length() ? !deflater.finished() : filled == CHUNK_BYTES);
      return Bytes.concat(chunks);
    }
  }

  @Override
  public Optional<Bytes> decompress(Bytes compressed, int length) {
    if (length < 0) {
      return Optional.empty();
    }
    try (Inflater inflater = new Inflater(/* nowrap= */ true)) {
      inflater.setInput(compressed.asByteBuffer());
      // The extra byte reveals output that is too long.
      byte[] output = new byte[length + 1];
      int filled = 0;
      int added;
      do {
        added = inflater.inflate(output, filled, Math.min(8 * CHUNK_BYTES, output.length - filled));
        filled += added;
      } while (added > 0 && !inflater.finished());
      return inflater.finished() && filled == length
          ? Optional.of(Bytes.wrap(output, 0, length))
          : Optional.empty();
    } catch (DataFormatException malformed) {
      return Optional.empty();
    }
  }
}
