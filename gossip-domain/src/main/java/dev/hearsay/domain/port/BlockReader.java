// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/**
 * Read access to the ledger of one channel, used to serve older blocks to other peers.
 *
 * <p>It is called outside the node loop, possibly by several threads concurrently, and even after
 * the ledger has been closed. Calls may block.
 *
 * <p>Not promised: that the ledger has every block below its height, or that a block that it has
 * returned once is still available later.
 */
@FunctionalInterface
public interface BlockReader {

  /**
   * Reads a block.
   *
   * @param number the block number, unsigned
   * @return the block exactly as it was delivered, or empty if this ledger does not have it
   * @throws RuntimeException if the block cannot be read, in which case it is treated as missing
   */
  Optional<Bytes> read(long number);
}
