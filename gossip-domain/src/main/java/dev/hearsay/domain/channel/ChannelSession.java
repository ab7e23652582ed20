// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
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
 * One period of this node's membership in a channel. A session tracks its current phase and guards
 * the operations that depend on that phase. Rejoining a channel creates a new session.
 */
@InternalApi
public final class ChannelSession {

  /** The phases of a session, in order. */
  private enum Phase {
    JOINED,
    /** The node has left, and is still publishing a StateInfo that says so. */
    LEFT,
    /** Peers have had time to learn that the node left. */
    RELEASED,
    /** The node has rejoined the channel in a new session. */
    REPLACED
  }

  private final ChannelContext node;
  private final ChannelId channel;
  private final long number;
  private final NodeServices<ChannelTimer> services;
  private final Rejections rejections;
  private final Runnable onChange;
  private long version;
  private Phase phase = Phase.JOINED;

  /**
   * Creates the session for a channel that was just joined.
   *
   * @param number the session number, which is used to recognize timers from earlier sessions
   * @param onChange called whenever the channel's view may have changed
   */
  ChannelSession(ChannelContext node, ChannelId channel, long number, Runnable onChange) {
    this.onChange = onChange;
    this.node = node;
    this.channel = channel;
    this.number = number;
    this.services = node.services().fork(channel + "/" + number);
    this.rejections = services.rejections().about(channel + ": ");
  }

  /** Returns the parts of the node that channels use. */
  public ChannelContext node() {
    return node;
  }

  ChannelId channel() {
    return channel;
  }

  long number() {
    return number;
  }

  /** Records a change to something that the channel's view shows. */
  void changed() {
    version++;
    onChange.run();
  }

  /** Returns a number that grows with each call to {@link #changed}. */
  long version() {
    return version;
  }

  // ---- services

  /**
   * Returns the services for the channel's components. Each component forks its own stream of
   * random numbers.
   */
  NodeServices<ChannelTimer.Kind> services() {
    return services.withTimers(kind -> new ChannelTimer.OfChannel(channel, number, kind));
  }

  /** Returns the services for the channel's block handling. */
  NodeServices<BlockTimer> blockServices() {
    return services
        .fork("blocks")
        .withTimers(timer -> new ChannelTimer.OfBlocks(channel, number, timer));
  }

  /** Returns the recorder for rejections in this channel. */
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

  /** Returns whether this node has left the channel. */
  boolean hasLeft() {
    return phase != Phase.JOINED;
  }

  /** Returns whether this node has left the channel and peers have had time to notice. */
  boolean isReleased() {
    return phase.compareTo(Phase.RELEASED) >= 0;
  }

  // ---- phase-dependent operations

  /**
   * Queues a StateInfo for verification. The StateInfo is rejected if the channel is released in
   * the meantime.
   *
   * @param from the peer that sent the StateInfo
   */
  void verify(
      MessageCheck check,
      PkiId from,
      Now now,
      BiConsumer<VerificationResult<VerifiedMessage>, Now> callback) {
    verifyBefore(Phase.RELEASED, check, from, now, callback);
  }

  /**
   * Queues a message for verification. The message is rejected if the node leaves the channel in
   * the meantime.
   */
  public void verifyWhileJoined(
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
                rejections.add(
                    Rejection.CHANNEL_LEFT, from, "the node left the channel during verification");
              }
            });
  }

  /**
   * Queues an outgoing message for signing. Neither callback is invoked if the node rejoins the
   * channel in the meantime.
   */
  public void sign(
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
