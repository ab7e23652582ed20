// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.VerificationResult;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One joining of a channel: how far it is, and what depends on that. A channel that is joined again
 * gets another one.
 */
final class ChannelSession {

  /** The phases of a channel, in their order. */
  private enum Phase {
    JOINED,
    /** Left; peers still get the StateInfo that says so. */
    LEFT,
    /** Peers had time to learn of it. */
    RELEASED,
    /** The channel was joined again. */
    REPLACED
  }

  private final ChannelNode node;
  private final ChannelId channel;
  private final long number;
  private final NodeServices<ChannelTimer> services;
  private final Rejections rejections;
  private Phase phase = Phase.JOINED;

  /**
   * A channel that was just joined.
   *
   * @param number the number of this joining, by which timers of an earlier one are recognized
   */
  ChannelSession(ChannelNode node, ChannelId channel, long number) {
    this.node = node;
    this.channel = channel;
    this.number = number;
    this.services = node.services().fork(channel + "/" + number);
    this.rejections = services.rejections().about(channel + ": ");
  }

  ChannelNode node() {
    return node;
  }

  ChannelId channel() {
    return channel;
  }

  long number() {
    return number;
  }

  // ---- services

  /** The services for the classes of the channel; each forks its own stream of random numbers. */
  NodeServices<ChannelTimer.Kind> services() {
    return services.withTimers(kind -> new ChannelTimer.OfChannel(channel, number, kind));
  }

  /** The services for the blocks of the channel. */
  NodeServices<BlockTimer> blockServices() {
    return services
        .fork("blocks")
        .withTimers(timer -> new ChannelTimer.OfBlocks(channel, number, timer));
  }

  /** Counts what is rejected in the channel. */
  Rejections rejections() {
    return rejections;
  }

  // ---- phases

  void leave() {
    phase = Phase.LEFT;
  }

  void release() {
    phase = Phase.RELEASED;
  }

  void replace() {
    phase = Phase.REPLACED;
  }

  /** Whether this node has left the channel. */
  boolean hasLeft() {
    return phase != Phase.JOINED;
  }

  /** Whether this node has left the channel, and peers had time to learn of it. */
  boolean isReleased() {
    return phase.compareTo(Phase.RELEASED) >= 0;
  }

  // ---- what depends on the phase

  /**
   * Has a StateInfo verified. If the channel is released meanwhile, it is rejected.
   *
   * @param from the peer that sent it
   */
  void verify(
      MessageCheck check,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    verifyBefore(Phase.RELEASED, check, from, now, callback);
  }

  /** The same for a message that is rejected as soon as the channel is left. */
  void verifyWhileJoined(
      MessageCheck check,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    verifyBefore(Phase.LEFT, check, from, now, callback);
  }

  private void verifyBefore(
      Phase end,
      MessageCheck check,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    node.verifications()
        .verify(
            check,
            from,
            now,
            (result, later) -> {
              if (phase.compareTo(end) < 0) {
                callback.accept(result, later);
              } else {
                rejections.add(Rejection.CHANNEL_LEFT, from, "left during the verification");
              }
            });
  }

  /** Has an own message signed. If the channel is joined again meanwhile, there is no callback. */
  void sign(
      GossipMessage draft,
      BiConsumer<SignedMessage, Now> onSigned,
      BiConsumer<String, Now> onFailed) {
    node.signatures()
        .sign(draft, Optional.empty(), unlessReplaced(onSigned), unlessReplaced(onFailed));
  }

  private <T> BiConsumer<T, Now> unlessReplaced(BiConsumer<T, Now> callback) {
    return (result, now) -> {
      if (phase != Phase.REPLACED) {
        callback.accept(result, now);
      }
    };
  }
}
