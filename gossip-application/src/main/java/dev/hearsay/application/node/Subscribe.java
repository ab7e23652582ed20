// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.time.Now;
import java.util.function.Consumer;

/**
 * The use cases of {@code accept} and {@code acceptPassThrough}: a subscription begins, is read,
 * and ends. While a subscriber is behind, its channel admits fewer blocks.
 */
final class Subscribe {
  private final Subscribers subscribers;
  private final PassThroughSubscribers passThrough;
  private final NegativeAnswers negativeAnswers;
  private final ChannelState channels;
  private final ChannelOrder order;

  Subscribe(
      Subscribers subscribers,
      PassThroughSubscribers passThrough,
      NegativeAnswers negativeAnswers,
      ChannelState channels,
      ChannelOrder order) {
    this.subscribers = subscribers;
    this.passThrough = passThrough;
    this.negativeAnswers = negativeAnswers;
    this.channels = channels;
    this.order = order;
  }

  /**
   * Registers a subscriber immediately, so that it misses no message during a configuration update.
   * If its channel is still being joined, the past blocks depend on the commands that are waiting.
   */
  void toChannel(Command.Subscribe command, Now now) {
    long subscription = command.subscription();
    ChannelId channel = command.interest().channel();
    subscribers.add(subscription, command.interest(), now);

    Consumer<Now> reportPast = _ -> subscribers.skip(subscription, channels.pastBlocks(channel));
    if (channels.isJoined(channel)) {
      reportPast.accept(now);
    } else {
      order.runInTurn(channel, 0, reportPast, now);
    }
  }

  /** Registers a subscriber to messages as they arrive from peers, before they are checked. */
  void toPeers(long subscription, Interest interest) {
    passThrough.add(subscription, interest);
  }

  /** Registers a subscriber to the private data messages that no other subscriber selects. */
  void toUnclaimed(long subscription, Interest interest) {
    passThrough.addFallback(subscription, interest);
  }

  /** Answers a peer whose message the subscribers' predicates have declined. */
  void declined(ReceivedMessage message, Now now) {
    negativeAnswers.declined(message, now);
  }

  /** Records that a subscriber has read messages, which makes room for more. */
  void read(Command.SubscriberRead read, Now now) {
    passThrough.read(read);
    subscribers.read(read, now);
  }

  /** Updates which blocks the channels accept after a subscriber has fallen behind or caught up. */
  void admissionChanged(Now now) {
    channels.views().forEach(view -> applyBackpressure(view.channel(), now));
  }

  /** Tells a channel which blocks its subscribers have room for. */
  void applyBackpressure(ChannelId channel, Now now) {

    channels.blockAdmission(channel, subscribers.admission(channel), now);
  }

  void end(long subscription, Now now) {
    passThrough.remove(subscription);
    subscribers.remove(subscription, now);
  }
}
