// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.Messenger;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.pull.PullRound.Asked;
import dev.hearsay.domain.pull.PullRound.Quota;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fetches items that did not arrive by push, and serves items to other peers (dissemination §6).
 *
 * <pre>
 *   initiator:  hello →          request →
 *   responder:          ← digest           ← update
 * </pre>
 *
 * <p>There is one engine for identities, and one for each channel's blocks. The engine exchanges
 * digests and raw bytes. Only its {@link PullMediator} knows what they mean. This class initiates
 * rounds, and its {@link PullResponder} answers the rounds of other peers.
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
 * <p>Each owner has at most one outstanding request, and the items in flight are limited to what
 * the node can verify. Another owner is asked only if the request can arrive before that owner
 * forgets the {@code hello} message.
 *
 * <p>The engine does not guarantee that an item arrives, only that it is requested again in each
 * round. Owned by the node loop.
 */
@InternalApi
public final class PullEngine {

  /**
   * The divisor that is applied to {@code requestWaitTime} to get the time after which a peer that
   * offered an item is considered unresponsive.
   */
  private static final int SILENCE_FRACTION = 4;

  private static final int REMEMBERED_EXCHANGES = 256;

  /** Identifies a {@code hello} message that this node followed up with a request. */
  private record Exchange(PkiId peer, long nonce) {}

  private final PullTopic topic;
  private final PullSettings settings;
  private final PullMediator mediator;
  private final Messenger messenger;
  private final Scheduler<PullTimer> timers;
  private final Randomness randomness;
  private final Rejections rejections;
  private final PullResponder responder;
  private final EarlyRounds earlyRounds;
  private final Set<Exchange> exchanges = BoundedCollections.set(REMEMBERED_EXCHANGES);
  private @Nullable PullRound round;
  private @Nullable PullRound endedEarly;
  private long rounds;
  private boolean running;

  /** Creates an engine. Until {@link #start} is called, it only answers other peers. */
  public PullEngine(
      PullTopic topic,
      PullSettings settings,
      PullMediator mediator,
      NodeServices<PullTimer> services) {
    this.topic = topic;
    this.settings = settings;
    this.mediator = mediator;
    this.messenger = services.messenger();
    this.timers = services.timers();
    this.randomness = services.randomness();
    this.rejections = services.rejections();
    this.responder = new PullResponder(topic, settings, mediator, services);
    this.earlyRounds = new EarlyRounds(settings, timers);
  }

  /**
   * Starts the periodic rounds. The first round starts after one pull interval, unless an earlier
   * round is requested.
   */
  public void start() {
    running = true;
    timers.schedule(settings.pullInterval(), new PullTimer.Tick());
  }

  /** Stops the engine. All later input is ignored. */
  public void stop() {
    running = false;
    round = null;
    endedEarly = null;
    responder.stop();
  }

  /** Schedules an extra round, because an item may be missing. */
  public void startRoundSoon(Now now) {
    if (running) {
      earlyRounds.request();
      scheduleEarlyRound(now);
    }
  }

  /**
   * Schedules an extra round, because an item is known to be missing. Unlike a round scheduled by
   * {@link #startRoundSoon}, this round is not delayed by earlier unsuccessful rounds.
   */
  public void startRoundUrgently(Now now) {
    if (running) {
      earlyRounds.requestUrgently();
      scheduleEarlyRound(now);
    }
  }

  /** Handles a timer. */
  public void timer(PullTimer timer, Now now) {
    if (!running) {
      return;
    }
    switch (timer) {
      case PullTimer.Tick tick -> {
        timers.schedule(settings.pullInterval(), tick);
        begin(false, now);
      }
      case PullTimer.Early early -> {
        if (earlyRounds.due(now)) {
          begin(true, now);
        } else {
          scheduleEarlyRound(now);
        }
      }
      case PullTimer.DigestsDue(long number) -> current(number).ifPresent(r -> fetch(r, now));
      case PullTimer.RetryDue(long number) -> current(number).ifPresent(r -> retry(r, now));
      case PullTimer.RoundOver(long number) -> current(number).ifPresent(r -> end(r, now));
    }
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
      case Content.DataDigest digest -> digest(digest, message.from(), now);
      case Content.DataUpdate update -> update(update, message.from(), now);
    }
  }

  /**
   * Answers a request that was not preceded by a {@code hello} message. Such a request comes from a
   * peer that learned about the items in some other way. The usual response limits apply.
   */
  public void answer(Content.DataRequest request, ConnectionInfo from, Now now) {
    responder.answer(request, from, now);
  }

  /** Handles the digests from a peer that was asked in this round. */
  private void digest(Content.DataDigest digest, ConnectionInfo from, Now now) {
    PullRound active = round;
    Optional<Asked> asked = askedWith(digest.nonce(), from).filter(a -> !a.hasAnswered());
    if (active == null || asked.isEmpty()) {
      if (discardLateDigest(digest, from)) {
        return;
      }
      rejections.add(Rejection.UNSOLICITED, from, "digest that was not requested");
      return;
    }
    asked.get().markAnswered();
    if (digest.digests().size() > settings.limits().maxDigests()) {
      rejections.add(
          Rejection.TOO_MANY_ELEMENTS, from, digest.digests().size() + " names in a digest");
    } else {
      for (Bytes name : mediator.requestable(digest.digests(), from.peer().pkiId(), now)) {
        consider(active, asked.get(), name, from, now);
      }
      mediator.onDigest(from, digest.digests(), now);
    }
    proceed(active, now);
  }

  /** Continues the round without a peer whose link has closed or could not be opened. */
  public void disconnected(PkiId peer, Now now) {
    PullRound active = round;
    if (active != null && active.giveUpOn(peer)) {
      proceed(active, now);
      endIfDone(active, now);
    }
  }

  /**
   * A node that is behind does not wait for all digests. One lost digest would otherwise delay a
   * missing item by the whole digest timeout. See {@code RecoveryScenario.LOSS_WITH_FABRIC_PUSH} in
   * the simulator's tests.
   */
  private void proceed(PullRound active, Now now) {
    if (active.isFetching()) {
      requestMissing(active, now);
    } else if (active.allAnswered() || (mediator.isBehind() && !active.wantsNothing())) {
      fetch(active, now);
    }
  }

  /** Handles the items that were requested from a peer in this round. */
  private void update(Content.DataUpdate update, ConnectionInfo from, Now now) {
    PullRound active = round;
    Optional<Asked> asked = askedWith(update.nonce(), from).filter(a -> a.requestedCount() > 0);
    if (active == null || asked.isEmpty()) {
      boolean wasRequested = exchanges.contains(new Exchange(from.peer().pkiId(), update.nonce()));
      if (!wasRequested || !mediator.takeLate(update.data(), from, now)) {
        rejections.add(Rejection.UNSOLICITED, from, "update that was not requested");
      }
      return;
    }
    boolean wasUseful = false;
    if (update.data().size() > asked.get().requestedCount()) {
      rejections.add(
          Rejection.TOO_MANY_ELEMENTS, from, update.data().size() + " items in an update");
    } else {
      for (Envelope item : update.data()) {
        wasUseful |= take(active, asked.get(), item, from, now);
      }
    }
    active.answered(asked.get(), wasUseful);
    requestMissing(active, now);
    endIfDone(active, now);
  }

  /**
   * Notifies the engine that the item with the given digest is now stored, regardless of how it
   * arrived.
   */
  public void accepted(Bytes digest, Now now) {
    PullRound active = round;
    if (active != null && active.wants(digest)) {
      earlyRounds.successful();
      settled(active, digest, now);
    }
  }

  /** Notifies the engine that the item with this digest is no longer wanted in this round. */
  public void dropped(Bytes digest, Now now) {
    PullRound active = round;
    if (active != null && active.wants(digest)) {
      settled(active, digest, now);
    }
  }

  /** Removes an item from the round, which may make room for more requests. */
  private void settled(PullRound active, Bytes digest, Now now) {
    active.accepted(digest);
    requestMissing(active, now);
    endIfDone(active, now);
  }

  /**
   * Notifies the engine that the item with this digest was rejected. If the round allows it, the
   * item is requested from another peer that offered it.
   */
  public void rejected(Bytes digest, Now now) {
    PullRound active = round;
    if (active != null && active.wants(digest)) {
      active.rejected(digest);
      requestMissing(active, now);
      endIfDone(active, now);
    }
  }

  private void begin(boolean early, Now now) {
    if (round != null) {
      return;
    }
    List<Reachable> peers = choosePeers();
    earlyRounds.roundBegan(early, now);
    if (peers.isEmpty()) {
      tryAgainSoon(now);
      return;
    }
    PullRound fresh = new PullRound(++rounds, now.elapsedNanos());
    round = fresh;
    peers.forEach(peer -> fresh.ask(new Asked(peer.address(), freshNonce(fresh))));
    timers.schedule(settings.digestWaitTime(), new PullTimer.DigestsDue(fresh.number()));
    fresh.asked().forEach(asked -> hello(asked, now));
  }

  /**
   * Chooses the peers for a round. Preferred peers come first, but at least one peer is chosen at
   * random regardless of preference. Otherwise, peers that falsely claim to be ahead could take up
   * every round. See {@code BlockPullTest}.
   */
  private List<Reachable> choosePeers() {
    int count = settings.pullPeerNum();
    List<Reachable> all = mediator.peers();
    List<Reachable> chosen = new ArrayList<>();
    if (count > 1) {
      chosen.addAll(randomness.choose(mediator.preferredPeers(), count - 1, peer -> true));
    }
    List<PkiId> preferred = chosen.stream().map(Reachable::pkiId).toList();
    chosen.addAll(
        randomness.choose(all, count - chosen.size(), peer -> !preferred.contains(peer.pkiId())));
    return chosen;
  }

  private long freshNonce(PullRound fresh) {
    long nonce = randomness.nextLong();
    while (fresh.knowsNonce(nonce)) {
      nonce = randomness.nextLong();
    }
    return nonce;
  }

  private void hello(Asked asked, Now now) {
    Bytes hint = mediator.hint(asked.address().peer(), now);
    send(asked, new Content.GossipHello(asked.nonce(), hint, topic.type()), now);
  }

  private void consider(PullRound active, Asked owner, Bytes name, ConnectionInfo from, Now now) {
    if (name.length() > settings.limits().maxDigestBytes()) {
      rejections.add(Rejection.TOO_MANY_ELEMENTS, from, "a name of " + name.length() + " bytes");
      return;
    }
    if (active.wants(name) || mediator.wants(name, from, now)) {
      active.offer(name, owner);
    }
  }

  /** Handles one item in an update, and returns whether it was useful. */
  private boolean take(
      PullRound active, Asked owner, Envelope envelope, ConnectionInfo from, Now now) {
    Optional<PullItem> opened = mediator.open(envelope, from, now);
    if (opened.isEmpty()) {
      return false;
    }
    PullItem item = opened.get();
    if (!owner.wasRequested(item.digest())) {
      rejections.add(Rejection.UNEXPECTED_ELEMENT, from, "item that was not requested");
      return false;
    }
    if (!active.wants(item.digest())) {
      mediator.onUnneeded(item, from);
      return false;
    }
    active.arrived(item.digest());
    mediator.deliver(item, from, now);
    return true;
  }

  /** Stops waiting for digests, and sends the first requests. */
  private void fetch(PullRound active, Now now) {
    if (active.isFetching()) {
      return;
    }
    if (active.wantsNothing()) {
      end(active, now);
      return;
    }
    active.beginFetching();
    Duration left = settings.requestWaitTime().minus(now.since(active.startedNanos()));
    timers.schedule(left.dividedBy(2), new PullTimer.RetryDue(active.number()));
    timers.schedule(settings.responseWaitTime(), new PullTimer.RoundOver(active.number()));
    assign(active, now);
  }

  /**
   * If the peer that was asked for an item is unresponsive, requests the item from another peer
   * that offered it. This check repeats for as long as the round may send requests. Without it, one
   * silent peer would delay the item until the next round. See {@code PullRoundsTest} and {@code
   * RecoveryScenario.BEHIND_ON_LARGE_BLOCKS} in the simulator's tests.
   */
  private void retry(PullRound active, Now now) {
    Duration silence = settings.requestWaitTime().dividedBy(SILENCE_FRACTION);
    active.reassignFromSilentOwners(
        (owner, name) -> owner.wasAskedBefore(silence, now) && !mediator.isInTransit(name, now));
    if (mayRequest(active, now)) {
      assign(active, now);
      timers.schedule(silence, new PullTimer.RetryDue(active.number()));
    }
  }

  /**
   * Requests the missing items, provided that the responders still remember this round's {@code
   * hello} message and will therefore accept requests.
   */
  private void requestMissing(PullRound active, Now now) {
    if (active.isFetching() && mayRequest(active, now)) {
      assign(active, now);
    }
  }

  private boolean mayRequest(PullRound active, Now now) {
    return !now.hasPassed(settings.requestingTime(), active.startedNanos());
  }

  private void assign(PullRound active, Now now) {
    active
        .assignMissing(quota(), this::pickOwner, now)
        .forEach((owner, names) -> request(owner, names, now));
  }

  /**
   * Spreads items evenly, so that large ones travel over several uplinks in parallel. One peer with
   * all the requests would take so long that they time out. See {@code
   * RecoveryScenario.BEHIND_WITHOUT_PROGRESS} in the simulator's tests.
   */
  private int pickOwner(List<Asked> owners) {
    int least = owners.stream().mapToInt(Asked::requestedCount).min().orElseThrow();
    List<Asked> candidates =
        owners.stream().filter(owner -> owner.requestedCount() == least).toList();
    return owners.indexOf(candidates.get(randomness.nextInt(candidates.size())));
  }

  private void request(Asked owner, List<Bytes> names, Now now) {
    exchanges.add(new Exchange(owner.address().peer(), owner.nonce()));
    mediator.onRequest(owner.address().peer(), names, now);
    send(owner, new Content.DataRequest(owner.nonce(), names, topic.type()), now);
  }

  private Quota quota() {
    return new Quota(mediator.maxInFlight(), settings.limits().maxRequestsPerHello());
  }

  /**
   * Ends the round if nothing is missing, or if no remaining peer could deliver the missing items.
   */
  private void endIfDone(PullRound active, Now now) {
    boolean noOwnerLeft =
        active.hasNothingInFlight() && (active.allAnswered() || mediator.isBehind());
    if (active.isFetching() && (active.wantsNothing() || noOwnerLeft)) {
      end(active, now);
    }
  }

  private void end(PullRound active, Now now) {
    if (round == active) {
      round = null;
      endedEarly = now.hasPassed(settings.digestWaitTime(), active.startedNanos()) ? null : active;
      earlyRounds.roundEnded();
      if (mediator.isBehind()) {
        earlyRounds.request();
      }
      scheduleEarlyRound(now);
    }
  }

  /** Schedules another attempt after finding no peer to ask, because a peer may appear soon. */
  private void tryAgainSoon(Now now) {
    if (mediator.isBehind()) {
      earlyRounds.roundEnded();
      earlyRounds.request();
      scheduleEarlyRound(now);
    }
  }

  private void scheduleEarlyRound(Now now) {
    if (round == null) {
      earlyRounds.schedule(now);
    }
  }

  /**
   * Discards a late digest that the previous round did not wait for. The {@code hello} message that
   * the digest responds to is marked as answered.
   *
   * @return whether the digest is the first response to a {@code hello} message from that round
   */
  private boolean discardLateDigest(Content.DataDigest digest, ConnectionInfo from) {
    Optional<Asked> asked =
        Optional.ofNullable(endedEarly)
            .flatMap(last -> last.asked(digest.nonce(), from.peer().pkiId()))
            .filter(a -> !a.hasAnswered());
    asked.ifPresent(Asked::markAnswered);
    return asked.isPresent();
  }

  private Optional<PullRound> current(long number) {
    return Optional.ofNullable(round).filter(active -> active.number() == number);
  }

  private Optional<Asked> askedWith(long nonce, ConnectionInfo from) {
    return Optional.ofNullable(round).flatMap(active -> active.asked(nonce, from.peer().pkiId()));
  }

  private void send(Asked to, Content.Pull content, Now now) {
    messenger.send(to.address(), topic.message(content), now);
  }
}
