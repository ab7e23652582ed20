// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.ReorderBuffer;
import dev.hearsay.domain.InternalApi;

/** What a node tells a ledger that stores blocks strictly in order. Numbers are unsigned. */
@InternalApi
public sealed interface ChainNews {

  /**
   * A verified block. It counts as unread until its {@code done} action has run, so the limit on
   * unread blocks includes the blocks that wait for an earlier one.
   */
  record Delivered(ReorderBuffer.Item block) implements ChainNews {}

  /**
   * A range of skipped blocks. If a block in this range has not been delivered yet, it never will
   * be, because it is too old or no peer has it.
   *
   * @param to the end of the range, exclusive
   */
  record GivenUp(long from, long to) implements ChainNews {}

  /**
   * A range of delivered blocks that belong to a fork. The block that precedes the range is
   * delivered next, and the blocks in the range do not continue its hash chain. Different blocks
   * with the same numbers will be delivered later.
   *
   * @param to the end of the range, exclusive
   */
  record Withdrawn(long from, long to) implements ChainNews {}
}
