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
 * Fetches items that push did not bring, and serves other peers.
 *
 * <pre>
 *   initiator:  hello →          request →
 *   responder:          ← digest           ← update
 * </pre>
 *
 * <p>There is one engine for identities, and one for the blocks of each channel. It exchanges
 * digests and original bytes; what they mean, only its {@link PullMediator} knows.
 *
 * <p>Differences from Fabric, which other peers do not notice: a request leaves as soon as all
 * digests have arrived; what one owner does not deliver is requested from another one in the same
 * round; nonces are bound to peers; rounds do not overlap; and an extra round begins when something
 * is known to be missing.
 *
 * <p>It does not guarantee that an item arrives, only that it is requested again in each round.
 * Owned by the node loop.
 */
@InternalApi
public final class PullEngine {

  private final PullTopic topic;
  private final Rejections rejections;
  private final PullInitiator initiator;
  private final PullResponder responder;

  /** An engine that only answers before {@link #start}. */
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
   * Begins with the rounds. The first one comes after a pull interval, unless one is requested
   * earlier.
   */
  public void start(Now now) {
    initiator.start();
  }

  /** Stops; ignores everything that comes later. */
  public void stop() {
    initiator.stop();
    responder.stop();
  }

  /** Something may be missing: begins an extra round soon. */
  public void startRoundSoon(Now now) {
    initiator.startSoon(now);
  }

  /**
   * Something is certainly missing: as {@link #startRoundSoon}, and previous rounds without result
   * do not delay it.
   */
  public void startRoundUrgently(Now now) {
    initiator.startUrgently(now);
  }

  /** Handles a pull message of this topic, with a legal tag. */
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
   * Answers a request without a hello, for peers that were told otherwise what there is. The limits
   * of the answer are the same.
   */
  public void answer(Content.DataRequest request, ConnectionInfo from, Now now) {
    responder.answer(request, from, now);
  }

  /** Handles a timer. */
  public void timer(PullTimer timer, Now now) {
    initiator.timer(timer, now);
  }

  /** The item with this digest is stored now, however it came. */
  public void accepted(Bytes digest, Now now) {
    initiator.accepted(digest, now);
  }

  /** The item with this digest is not wanted any more in this round. */
  public void dropped(Bytes digest, Now now) {
    initiator.dropped(digest, now);
  }

  /**
   * The item that arrived with this digest was rejected: it is requested from another owner, if the
   * round permits.
   */
  public void rejected(Bytes digest, Now now) {
    initiator.rejected(digest, now);
  }
}
