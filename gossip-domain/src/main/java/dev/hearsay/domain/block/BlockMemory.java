// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.msgstore.MemoryBudget;

/**
 * The memory for blocks that all of a node's channels share. Owned by the node loop.
 *
 * <p>The static methods return shares of {@link BlockSettings.Checks#maxBytes()}, which is called
 * the <em>budget</em> here. The shares need not add up to 1. They are chosen so that all of a
 * node's buffers together fit in its heap ({@code HeapLimits}).
 *
 * <p>A verification queue divides its share among the peers with {@code FairShares}, which gives
 * one peer up to half, and admits a peer's first message of any size. The queue's hard limit is
 * therefore twice its share.
 *
 * <table>
 *   <caption>Shares of the budget</caption>
 *   <tr><th>Use<th>Share<th>Reason
 *   <tr><td>Blocks under verification<td>3/4<td>Blocks are by far the largest messages
 *   <tr><td>Of these, blocks fetched at once<td>1/4, a third of the above<td>They fit in one peer's
 *       half, with room for the blocks that the peer pushes
 *   <tr><td>Messages that wait for a configuration update<td>1/4<td>Each copy of a block counts,
 *       although the copies share their memory
 *   <tr><td>Other messages under verification<td>1/16<td>These messages are small
 *   <tr><td>Block numbers that peers have offered<td>1/32, of the largest block if that exceeds the
 *       budget<td>An offer holds no block
 * </table>
 *
 * <p>Blocks that have been verified and stored are not part of the budget. See {@link #stored}.
 */
@InternalApi
public final class BlockMemory {

  private static final int BLOCK_CHECK_QUARTERS = 3;
  private static final int FETCH_DIVISOR = 3;
  private static final int MESSAGE_CHECKS_DIVISOR = 16;
  private static final int OFFERS_DIVISOR = 32;

  /** The approximate memory that a channel needs to track a block that peers have offered. */
  private static final int OFFER_BYTES = 1_024;

  /** Lets a channel pull several blocks per round, however many channels there are. */
  private static final int MIN_OFFERS_PER_CHANNEL = 16;

  /** Leaves room for heartbeats and identities if the budget is small. */
  private static final int MIN_MESSAGE_CHECK_BYTES = 256 * 1_024;

  private final MemoryBudget stored = new MemoryBudget(Long.MAX_VALUE);
  private final MemoryBudget withheld;
  private final long maxOffers;
  private final long fetchedAtOnce;
  private int channels;

  /** Creates an instance with no channels. */
  public BlockMemory(BlockSettings.Checks limits) {
    this.maxOffers = forOffers(limits) / OFFER_BYTES;
    this.fetchedAtOnce = forBlockChecks(limits) / FETCH_DIVISOR;
    this.withheld = new MemoryBudget(fetchedAtOnce);
  }

  /** Returns the bytes of blocks under verification that the peers share fairly. */
  public static long forBlockChecks(BlockSettings.Checks limits) {
    return Math.ceilDiv(limits.maxBytes(), 4) * BLOCK_CHECK_QUARTERS;
  }

  /** Returns the bytes of other messages under verification that the peers share fairly. */
  public static long forMessageChecks(BlockSettings.Checks limits) {
    long minimum = Math.min(MIN_MESSAGE_CHECK_BYTES, limits.maxBytes());
    return Math.max(minimum, limits.maxBytes() / MESSAGE_CHECKS_DIVISOR);
  }

  /** Returns the bytes for tracking the blocks that peers have offered. */
  public static long forOffers(BlockSettings.Checks limits) {
    return Math.max(limits.maxBlockBytes(), limits.maxBytes()) / OFFERS_DIVISOR;
  }

  /**
   * Returns the separate limit on the blocks that the node stores for other peers. It is unlimited
   * until the node sets it, but each channel also has a limit of its own.
   */
  public MemoryBudget stored() {
    return stored;
  }

  /**
   * Returns how many bytes of blocks may be fetched at once. They fit in one peer's share of the
   * verification capacity, so they are not rejected when they arrive. Otherwise, a node with a slow
   * disk would download the same blocks repeatedly. See {@code RecoveryScenario.SLOW_DISKS}.
   */
  public long fetchedAtOnce() {
    return fetchedAtOnce;
  }

  /** Returns the limit on the messages that wait for a configuration update. */
  public MemoryBudget withheld() {
    return withheld;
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
    return Math.max(MIN_OFFERS_PER_CHANNEL, maxOffers / Math.max(1, channels));
  }
}
