// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Compressor;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The compression algorithm of simulated nodes, which only removes runs of zeros. Unlike deflate,
 * it has the same output on every platform, so a seed always produces the same run.
 *
 * <p>The output is a list of entries: a count of zeros, a count of other bytes, and those bytes. An
 * empty entry ends the list.
 */
@InternalApi
public final class ZeroRunCompressor implements Compressor {
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  @Override
  public Bytes compress(Bytes data, int from, int to) {
    byte[] input = data.slice(from, to - from).toArray();
    ByteBuffer output = ByteBuffer.allocate(input.length + 2 * HEADER_BYTES);
    int at = 0;
    while (at < input.length) {
      int start = at + zerosAt(input, at);
      int end = start;
      while (end < input.length && zerosAt(input, end) < HEADER_BYTES) {
        end++;
      }
      output.putInt(start - at).putInt(end - start).put(input, start, end - start);
      at = end;
    }
    int terminatorBytes = to == data.length() ? HEADER_BYTES : 0;
    return Bytes.wrap(output.array(), 0, output.position() + terminatorBytes).compact();
  }

  private static int zerosAt(byte[] input, int start) {
    int end = start;
    while (end < input.length && input[end] == 0) {
      end++;
    }
    return end - start;
  }

  @Override
  public Optional<Bytes> decompress(Bytes compressed, int length) {
    if (length < 0) {
      return Optional.empty();
    }
    ByteBuffer input = compressed.asByteBuffer();
    byte[] output = new byte[length];
    int at = 0;
    while (input.remaining() >= HEADER_BYTES) {
      int zeros = input.getInt();
      int others = input.getInt();
      if (zeros == 0 && others == 0) {
        return at == length ? Optional.of(Bytes.wrap(output)) : Optional.empty();
      }
      if (zeros < 0 || others < 0 || others > Math.min(input.remaining(), length - at - zeros)) {
        break;
      }
      input.get(output, at + zeros, others);
      at += zeros + others;
    }
    return Optional.empty();
  }
}
