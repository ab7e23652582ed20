// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.msgstore.MemoryBudget;
import dev.hearsay.domain.parts.PartBudgets;

/** The memory for blocks that all of a node's channels share. Owned by the node loop. */
@InternalApi
public final class BlockMemory {

  /** The approximate memory that a channel needs to track a block that peers have offered. */
  private static final int OFFER_BYTES = 1_024;

  private static final int MIN_OFFERS = 16;

  private final MemoryBudget stored = new MemoryBudget(Long.MAX_VALUE);
  private final PartBudgets parts;
  private final long offers;
  private int channels;

  /** Creates an instance in which only the per-channel limit applies to stored blocks. */
  public BlockMemory(BlockSettings.Checks limits) {
    this.parts = PartBudgets.of(limits.maxBlockBytes(), limits.maxBytes());
    this.offers = Math.max(limits.maxBlockBytes(), limits.maxBytes()) / OFFER_BYTES;
  }

  /** Returns the budget for the blocks that the node stores for other peers. */
  public MemoryBudget stored() {
    return stored;
  }

  PartBudgets parts() {
    return parts;
  }

  void channelJoined() {
    channels++;
  }

  void channelLeft() {
    channels--;
  }

  /**
   * Returns how many offered blocks one channel may track. Peers can offer any numbers, and an
   * offer is too small to be worth evicting, so each channel has an equal share.
   */
  long offersPerChannel() {
    return Math.max(MIN_OFFERS, offers / Math.max(1, channels));
  }
}
