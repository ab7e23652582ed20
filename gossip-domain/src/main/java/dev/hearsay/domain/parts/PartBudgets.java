// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.parts;

import dev.hearsay.domain.msgstore.MemoryBudget;

/**
 * The memory that all of a node's channels share for distributing blocks in parts.
 *
 * @param parts the parts of incomplete blocks, charged to their source, and the messages that are
 *     waiting for a signature check, charged to their sender. Parts that are waiting to be
 *     forwarded are charged to their recipient. This budget also covers the blocks that this node
 *     is about to deal, is dealing, or keeps for repairs
 * @param announcements the announcements of open and finished blocks, charged to their source
 */
public record PartBudgets(MemoryBudget parts, MemoryBudget announcements) {

  /** The approximate size of the objects that track one message or block. */
  static final int OVERHEAD_BYTES = 1_024;

  /**
   * Creates the budgets for a node. There is room for the parts of two blocks of the maximum size,
   * so a source with one such block never gives way to a source that tries to fill the budget.
   * Deals use the same budget, because a node rarely deals and assembles blocks of that size
   * simultaneously. One such block can be in flight while the next one is queued behind some
   * smaller ones.
   *
   * @param maxBufferedBytes the size of the parts that a source expects a member to buffer
   */
  public static PartBudgets of(long maxBlockBytes, long maxBufferedBytes) {
    long parts = Math.max(maxBufferedBytes, 2 * maxBlockBytes);
    return new PartBudgets(new MemoryBudget(parts + parts / 6), new MemoryBudget(parts / 16));
  }
}
