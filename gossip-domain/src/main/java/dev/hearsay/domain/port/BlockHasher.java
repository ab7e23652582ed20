// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;

/**
 * The part of {@link MessageCryptoService} that provides the hashes that link blocks into a chain.
 */
public interface BlockHasher {

  /**
   * Returns the hashes that link a block to its neighbors. The default implementation returns no
   * hashes, which disables {@link SecurityCheck#HASH_CHAIN}.
   *
   * @param block a block, with or without its data; it may not have been verified
   * @return the hashes, or {@link BlockLink#UNKNOWN} if the block is malformed
   */
  default BlockLink linkOf(Bytes block) {
    DefaultMethodProbe.signalIfProbe(block);
    return BlockLink.UNKNOWN;
  }
}
