// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.admin;

import dev.hearsay.domain.id.Bytes;

/**
 * The state of a channel's ledger on one node. Block numbers are unsigned.
 *
 * @param height the number of the next block
 * @param hash the hash of the last block
 * @param lastConfig the number of the last configuration block
 * @param peersHeight the greatest height reported by a peer in the node's organization, or 0 if no
 *     peer reports one
 */
public record LedgerInfo(long height, Bytes hash, long lastConfig, long peersHeight) {

  /** Returns whether a peer reports blocks that the node does not have yet. */
  public boolean isBehind() {
    return Long.compareUnsigned(height, peersHeight) < 0;
  }

  /** Returns whether both ledgers end with the same block. */
  public boolean hasSameEnd(LedgerInfo other) {
    return height == other.height && hash.equals(other.hash);
  }
}
