// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ReceivedMessage;

/**
 * An output from a node to the application. Like an {@link Input}, it is a value. It is emitted
 * after the step that caused it, so the node's view already reflects the effects of that step.
 */
@InternalApi
public sealed interface Output {

  /**
   * A command has completed. Emitted exactly once for each nonzero ticket, unless the node stops
   * first.
   *
   * @param ticket the ticket that was submitted with the command
   */
  record Replied(long ticket, Reply reply) implements Output {}

  /** A verified message for a channel subscriber. */
  record Delivered(long subscription, ChannelMessage message) implements Output {}

  /**
   * Tells a channel subscriber that blocks were skipped or withdrawn. Blocks themselves are {@link
   * Delivered} like any other message.
   */
  record OfBlocks(long subscription, ChannelId channel, BlockEvent.OfRange event)
      implements Output {}

  /**
   * A channel subscriber has had too many unread blocks for the duration of {@code
   * ServiceSettings.readerTimeout}, and its channels have stopped accepting blocks. This output is
   * repeated each time that duration elapses. The application should close the subscription if
   * nothing is being read from it.
   */
  record Lagging(long subscription) implements Output {}

  /** An event or a question from a member of a topic. Each one needs a {@code Handled} command. */
  record ToTopic(long subscription, ValidatedIdentity from, TopicMessage message)
      implements Output {}

  /** An unverified message for a pass-through subscriber. */
  record PassedThrough(long subscription, ReceivedMessage message) implements Output {}
}
