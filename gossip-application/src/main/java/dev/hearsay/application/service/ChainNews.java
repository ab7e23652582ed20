// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.ChannelId;

/**
 * A channel event for a ledger that stores blocks strictly in order. The event is either a {@link
 * BlockNews} event or a notification that the blocks that were delivered after a gap have turned
 * out to be wrong.
 */
public sealed interface ChainNews permits BlockNews, ChainNews.Withdrawn {

  /** Returns the channel. */
  ChannelId channel();

  /**
   * A range of delivered blocks that belong to a fork. The block that precedes the range is
   * delivered next, and the blocks in the range do not continue its hash chain. Different blocks
   * with the same numbers will be delivered later.
   *
   * @param from the start of the range, inclusive and unsigned
   * @param to the end of the range, exclusive and unsigned
   */
  record Withdrawn(ChannelId channel, long from, long to) implements ChainNews {}
}
