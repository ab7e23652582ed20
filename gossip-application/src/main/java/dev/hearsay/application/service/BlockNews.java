// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.ChannelId;

/**
 * A channel event for a ledger: either a block, or a notification that some blocks will never
 * arrive.
 */
public sealed interface BlockNews extends ChainNews permits BlockDelivery, BlockNews.GivenUp {

  @Override
  ChannelId channel();

  /**
   * A range of skipped blocks. If a block in this range has not been delivered yet, it never will
   * be, because it is too old or no peer has it.
   *
   * @param from the start of the range, inclusive and unsigned
   * @param to the end of the range, exclusive and unsigned
   */
  record GivenUp(ChannelId channel, long from, long to) implements BlockNews {}
}
