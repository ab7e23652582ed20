// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.testing;

import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.compression.CompressionQueue;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Compressor;
import java.util.Optional;

/** Finds all data incompressible. */
public final class NoCompressor implements Compressor {
  /** A format that never compresses a block. */
  public static final BlockCompression FORMAT =
      new BlockCompression(new NoCompressor(), new FakeCodec());

  /** Returns the queue of a node that has compression turned off. */
  public static CompressionQueue queue() {
    return new CompressionQueue(FORMAT, (lane, job) -> {}, /* isEnabled= */ false);
  }

  @Override
  public Bytes compress(Bytes data, int from, int to) {
    return data.slice(from, to - from);
  }

  @Override
  public Optional<Bytes> decompress(Bytes compressed, int length) {
    return Optional.empty();
  }
}
