// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.ReceivedMessage;

/**
 * What a node tells its embedder. Like an {@link Input} it is a value. It follows the step that
 * caused it, so the node's view shows the effects already.
 */
@InternalApi
public sealed interface Output {

  /**
   * A command ended. Comes exactly once for each ticket other than 0, unless the node stops before.
   *
   * @param ticket as given with the command
   */
  record Replied(long ticket, Reply reply) implements Output {}

  /** A verified message for a subscriber of channels. */
  record Delivered(long subscription, ChannelMessage message) implements Output {}

  /**
   * For a subscriber of channels: blocks are given up or withdrawn. A block itself is {@link
   * Delivered} like any other message.
   */
  record OfBlocks(long subscription, ChannelId channel, BlockEvent.OfRange event)
      implements Output {}

  /**
   * A subscriber of channels has had too many unread blocks for {@code
   * ServiceSettings.readerPatience}, so its channels accept no more. Repeated after the same time.
   * The embedder should end the subscription if nothing is read from it.
   */
  record Lagging(long subscription) implements Output {}

  /** An unverified message for a pass-through subscriber. */
  record PassedThrough(long subscription, ReceivedMessage message) implements Output {}
}
