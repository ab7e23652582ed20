// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.routing.PushGossip;
import dev.hearsay.domain.time.Now;
import java.util.Optional;

/**
 * The use case of {@code gossip}, which spreads a block or a leadership message in a channel. The
 * caller's thread has already checked and encoded the message, in {@code MessagePublisher}.
 */
final class Publish {
  private final ChannelState channels;
  private final PushGossip push;
  private final PublishBackpressure backpressure;
  private final Stop stop;
  private final OutputBuffer outputs;

  Publish(
      ChannelState channels,
      PushGossip push,
      PublishBackpressure backpressure,
      Stop stop,
      OutputBuffer outputs) {
    this.channels = channels;
    this.push = push;
    this.backpressure = backpressure;
    this.stop = stop;
    this.outputs = outputs;
  }

  /** Stores a block so that peers can pull it, and queues the message for the next push. */
  void gossip(long ticket, Command.Gossip command, Now now) {
    SignedMessage message = command.message();
    ChannelId channel = command.channel();
    if (!channels.isJoined(channel)) {
      outputs.unknownChannel(ticket, channel);
      return;
    }
    if (!backpressure.admitOrReject(ticket)) {
      return; // The caller has been told that too many publishers are waiting.
    }
    if (message.content() instanceof Content.DataMessage(Content.Payload block)) {
      Optional<String> fork = channels.publishBlock(channel, message, command.link(), now);
      if (fork.isPresent()) {
        outputs.reply(ticket, new Reply.ForkedBlock(channel, block.number(), fork.get()));
        return;
      }
    }
    stop.gossiped(message.content(), now); // A stopping node waits for recent messages.
    push.add(message, PkiId.NONE, now);
    backpressure.published(channel, ticket, command.runsAhead());
    if (command.acceptedTicket() != 0) {
      outputs.done(command.acceptedTicket()); // For a caller that does not wait for room.
    }
  }

  /**
   * Replies to the publishers whose channels have room for more. Called at the end of each step.
   */
  void advance() {
    backpressure.release();
  }
}
