// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.ChannelId;

/**
 * Thrown when a block is not published or confirmed because it does not belong to its channel's
 * chain. Either this node has a different block with the same number, or the block's hashes do not
 * match those of the adjacent blocks. The cause is a concurrent publisher, or this block or an
 * earlier one was gossiped with a number that is not the block's own.
 */
public final class ForkedBlockException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for the given block.
   *
   * @param number the block number, unsigned
   * @param detail a description of the problem
   */
  public ForkedBlockException(ChannelId channel, long number, String detail) {
    this(channel, number, "published", detail);
  }

  /** Creates an exception whose message says that the block is not in the given state. */
  ForkedBlockException(ChannelId channel, long number, String state, String detail) {
    super(
        "block %s of channel '%s' is not %s: %s"
            .formatted(Long.toUnsignedString(number), channel, state, detail));
  }
}
