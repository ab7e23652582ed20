// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import dev.hearsay.domain.id.Bytes;

/**
 * The state of a channel's ledger on one node. Numbers of blocks are unsigned.
 *
 * @param height the number of the next block
 * @param hash the hash of the last block
 * @param lastConfig the number of the last configuration block
 * @param peersHeight the greatest height that peers of the node's organization report; 0 if none do
 */
public record LedgerInfo(long height, Bytes hash, long lastConfig, long peersHeight) {

  /** Whether a peer reports blocks that the node does not have yet. */
  public boolean isBehind() {
    return Long.compareUnsigned(height, peersHeight) < 0;
  }

  /** Whether both ledgers end with the same block. */
  public boolean hasSameEnd(LedgerInfo other) {
    return height == other.height && hash.equals(other.hash);
  }
}
