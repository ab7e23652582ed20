// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.msgstore.MemoryBudget;

/** The memory for blocks that all of a node's channels share. Owned by the node loop. */
@InternalApi
public final class BlockMemory {

  /** The approximate memory that a channel needs to track a block that peers have offered. */
  private static final int OFFER_BYTES = 1_024;

  private static final int MIN_OFFERS = 16;
  private static final int MIN_MESSAGE_CHECK_BYTES = 256 * 1_024;

  private final MemoryBudget stored = new MemoryBudget(Long.MAX_VALUE);
  private final long offers;
  private final long fetchedAtOnce;
  private int channels;

  /** Creates an instance in which only the per-channel limit applies to stored blocks. */
  public BlockMemory(BlockSettings.Checks limits) {
    this.offers = forOffers(limits) / OFFER_BYTES;
    this.fetchedAtOnce = forBlockChecks(limits) / 3;
  }

  /** Returns the bytes of blocks under verification that the peers share fairly. */
  public static long forBlockChecks(BlockSettings.Checks limits) {
    return Math.ceilDiv(limits.maxBytes(), 4) * 3;
  }

  /** Returns the bytes of other messages under verification that the peers share fairly. */
  public static long forMessageChecks(BlockSettings.Checks limits) {
    return Math.max(Math.min(limits.maxBytes(), MIN_MESSAGE_CHECK_BYTES), limits.maxBytes() / 16);
  }

  /** Returns the bytes for tracking the blocks that peers have offered. */
  public static long forOffers(BlockSettings.Checks limits) {
    return Math.max(limits.maxBlockBytes(), limits.maxBytes()) / 32;
  }

  /** Returns the budget for the blocks that the node stores for other peers. */
  public MemoryBudget stored() {
    return stored;
  }

  /**
   * Returns how many bytes of blocks may be fetched at once. They fit in one peer's share of the
   * verification capacity, so they are not rejected when they arrive. Otherwise, a node with a slow
   * disk would download the same blocks repeatedly. See {@code SLOW_DISKS}.
   */
  public long fetchedAtOnce() {
    return fetchedAtOnce;
  }

  public void channelJoined() {
    channels++;
  }

  public void channelLeft() {
    channels--;
  }

  /**
   * Returns how many offered blocks one channel may track. Peers can offer any numbers, and an
   * offer is too small to be worth evicting, so each channel has an equal share.
   */
  public long offersPerChannel() {
    return Math.max(MIN_OFFERS, offers / Math.max(1, channels));
  }
}
