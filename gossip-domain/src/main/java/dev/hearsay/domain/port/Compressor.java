// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * A lossless compression algorithm. All nodes in a network must use the same format.
 * Implementations are thread-safe, and are called outside the node loop.
 *
 * <p>Not promised: that the compressed data is smaller, or that damage to it is detected.
 */
@InternalApi
public interface Compressor {
  /** Compresses data. */
  default Bytes compress(Bytes data) {
    return compress(data, 0, data.length());
  }

  /**
   * Compresses the segment of the data from {@code from} up to {@code to}, exclusive. If
   * consecutive segments cover the data, the concatenation of their results decompresses to the
   * data.
   */
  Bytes compress(Bytes data, int from, int to);

  /**
   * Decompresses untrusted data, and ignores any bytes that follow it. Never throws, and allocates
   * little more than {@code length} bytes.
   *
   * @return the original data, or empty if the input is malformed or does not produce exactly
   *     {@code length} bytes
   */
  Optional<Bytes> decompress(Bytes compressed, int length);
}
