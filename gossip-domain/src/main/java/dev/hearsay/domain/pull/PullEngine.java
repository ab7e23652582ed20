// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;

/**
 * Fetches items that did not arrive by push, and serves items to other peers.
 *
 * <pre>
 *   initiator:  hello →          request →
 *   responder:          ← digest           ← update
 * </pre>
 *
 * <p>There is one engine for identities, and one for each channel's blocks. The engine exchanges
 * digests and raw bytes. Only its {@link PullMediator} knows what they mean.
 *
 * <p>The engine differs from Fabric in the following ways, none of which is visible to other peers:
 *
 * <ul>
 *   <li>Requests are sent as soon as all digests have arrived.
 *   <li>If an item's owner (a peer that offered it) does not deliver it, the item is requested from
 *       another owner in the same round.
 *   <li>Nonces are bound to peers.
 *   <li>Rounds do not overlap.
 *   <li>An extra round starts when an item is known to be missing.
 * </ul>
 *
 * <p>The engine does not guarantee that an item arrives, only that it is requested again in each
 * round. Owned by the node loop.
 */
@InternalApi
public final class PullEngine {

  private final PullTopic topic;
  private final Rejections rejections;
  private final PullInitiator initiator;
  private final PullResponder responder;

  /** Creates an engine. Until {@link #start} is called, it only answers other peers. */
  public PullEngine(
      PullTopic topic,
      PullSettings settings,
      PullMediator mediator,
      NodeServices<PullTimer> services) {
    this.topic = topic;
    this.rejections = services.rejections();
    this.initiator = new PullInitiator(topic, settings, mediator, services);
    this.responder = new PullResponder(topic, settings, mediator, services);
  }

  /**
   * Starts the periodic rounds. The first round starts after one pull interval, unless an earlier
   * round is requested.
   */
  public void start(Now now) {
    initiator.start();
  }

  /** Stops the engine. All later input is ignored. */
  public void stop() {
    initiator.stop();
    responder.stop();
  }

  /** Schedules an extra round, because an item may be missing. */
  public void startRoundSoon(Now now) {
    initiator.startSoon(now);
  }

  /**
   * Schedules an extra round, because an item is known to be missing. Unlike a round scheduled by
   * {@link #startRoundSoon}, this round is not delayed by earlier unsuccessful rounds.
   */
  public void startRoundUrgently(Now now) {
    initiator.startUrgently(now);
  }

  /** Handles a pull message that belongs to this engine's topic and has a legal tag. */
  public void receive(ReceivedMessage message, Now now) {
    if (!(message.content() instanceof Content.Pull pull) || pull.type() != topic.type()) {
      String detail = "not a pull message of this kind";
      rejections.add(Rejection.UNEXPECTED_ELEMENT, message.from(), detail);
      return;
    }
    switch (pull) {
      case Content.GossipHello hello -> responder.hello(hello, message.from(), now);
      case Content.DataRequest request -> responder.request(request, message.from(), now);
      case Content.DataDigest digest -> initiator.digest(digest, message.from(), now);
      case Content.DataUpdate update -> initiator.update(update, message.from(), now);
    }
  }

  /**
   * Answers a request that was not preceded by a {@code hello} message. Such a request comes from a
   * peer that learned about the items in some other way. The usual response limits apply.
   */
  public void answer(Content.DataRequest request, ConnectionInfo from, Now now) {
    responder.answer(request, from, now);
  }

  /** Handles a timer. */
  public void timer(PullTimer timer, Now now) {
    initiator.timer(timer, now);
  }

  /**
   * Notifies the engine that the item with the given digest is now stored, regardless of how it
   * arrived.
   */
  public void accepted(Bytes digest, Now now) {
    initiator.accepted(digest, now);
  }

  /** Notifies the engine that the item with this digest is no longer wanted in this round. */
  public void dropped(Bytes digest, Now now) {
    initiator.dropped(digest, now);
  }

  /**
   * Notifies the engine that the item with this digest was rejected. If the round allows it, the
   * item is requested from another peer that offered it.
   */
  public void rejected(Bytes digest, Now now) {
    initiator.rejected(digest, now);
  }
}
