// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.PkiId;
import java.util.Set;

/**
 * The node for which a {@link Standby} decides. No method calls the standby before it returns.
 * {@code StandbyDriver} implements this interface.
 */
@InternalApi
public interface StandbyOwner {

  /**
   * The blocks that the node has received in the channel. Heights are unsigned.
   *
   * @param appendedNanos the time of the ledger's last append
   * @param appendedBytes the size of the ledger's last block
   * @param hasGap whether later blocks are waiting for the ledger's next block
   * @param pushed the number of blocks that peers have pushed to the node
   * @param advertised the greatest height of any peer
   */
  record Supply(
      long height,
      long appendedNanos,
      long appendedBytes,
      boolean hasGap,
      long pushed,
      long advertised) {

    boolean isBehind() {
      return hasGap || BlockNumbers.isBelow(height, advertised);
    }
  }

  /** Returns what the node has received so far. */
  Supply supply();

  /** Returns the standbys whose turns come before this node's. */
  Set<PkiId> ahead();

  /**
   * Finds out whether the ledger's next block is arriving by gossip, and answers with {@link
   * Standby#inspected}.
   *
   * @param epoch the value to pass back
   * @param exists whether an orderer has reported that the block exists
   */
  void inspect(long epoch, boolean exists);

  /** Waits at the orderers for a block, and answers with {@link Standby#exists}. */
  void startWatching(long number);

  /** Stops waiting at the orderers. */
  void stopWatching();

  /** Starts fetching and publishing blocks. Each block is held until {@link #releaseBlocks}. */
  void startFetching();

  /** Lets the fetched blocks be verified, stored and published. */
  void releaseBlocks();

  /** Returns whether any fetched block has not been published yet. */
  boolean isPublishing();

  /** Stops fetching, and discards the blocks that are held. */
  void stopFetching();

  /** Reports that the node has started or stopped standing in. */
  void standingIn(boolean isStandingIn);
}
