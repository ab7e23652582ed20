// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import dev.hearsay.domain.connection.ConnectionTimer.DialTimeout;
import dev.hearsay.domain.connection.ConnectionTimer.RedialDue;
import dev.hearsay.domain.connection.Link.Purpose;
import dev.hearsay.domain.connection.Peer.DialState;
import dev.hearsay.domain.event.GossipEvent.DialFailed;
import dev.hearsay.domain.event.GossipEvent.DialStarted;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The component that dials peers. It runs one dial at a time per peer, with exponential backoff
 * after failures.
 *
 * <p>Queued messages survive the first few failures. After {@code attemptsBeforeDead} consecutive
 * failures, the messages are dropped and the peer is presumed dead. New messages are also dropped
 * until the backoff ends. After that, the next message triggers a dial. A peer that answered one of
 * the dials and then closed the link is not presumed dead, because it may merely have too many
 * links. The failure count is reset whenever a link to the peer opens, regardless of which side
 * dialed.
 */
final class Dialer {
  /**
   * How long a peer that has closed its last link is given before it is dialed. In this time, an
   * exiting peer closes its port, and a peer that is renewing its certificates reopens its port.
   */
  private static final Duration EXIT_CHECK_DELAY = Duration.ofMillis(500);

  private final ConnectionContext context;
  private final PendingAcks acks;
  private final BackOff backOff;
  private final int attemptsBeforeDead;
  private final DialQueue<Purpose.Dial> queue;
  private final Map<Purpose.Dial, Link> running = new LinkedHashMap<>();
  private long count;

  Dialer(ConnectionContext context, PendingAcks acks) {
    this.context = context;
    this.acks = acks;
    ConnectionSettings.Dialing settings = context.settings().dialing();
    this.backOff = new BackOff(settings, context.ports().randomness().fork("back-off"));
    this.attemptsBeforeDead = settings.attemptsBeforeDead();
    this.queue = new DialQueue<>(settings, this::start);
  }

  /**
   * Dials a peer, either now or when its backoff ends, unless there is already a link.
   *
   * @return the reason why the peer will not be dialed, or empty if a link exists or a dial will be
   *     attempted
   */
  Optional<String> ensureDialed(Peer peer, Now now) {
    if (peer.dialState() instanceof DialState.BackingOff waiting && waiting.isExitCheck()) {
      peer.setDialState(new DialState.Idle());
    }
    if (peer.isConnected() || !(peer.dialState() instanceof DialState.Idle)) {
      return Optional.empty();
    }
    if (peer.outboundLink().isPresent()) {
      peer.setRedialWhenClosed(true);
      return Optional.empty();
    }
    if (!peer.endpoint().isDialable()) {
      return Optional.of("no endpoint to dial: '" + peer.endpoint() + "'");
    }
    if (peer.mayDial(now)) {
      return dial(peer);
    }
    if (hasExhaustedAttempts(peer)) {
      return Optional.of(peer.failures() + " dials failed; the next attempt is not due yet");
    }
    backOff(peer, Duration.ofNanos(peer.notBeforeNanos() - now.elapsedNanos()));
    return Optional.empty();
  }

  private Optional<String> dial(Peer peer) {
    Purpose.Connect dial = new Purpose.Connect(peer.id(), peer.endpoint());
    if (!submit(dial)) {
      return Optional.of("too many pending dials");
    }
    peer.setDialState(new DialState.Dialing(dial));
    return Optional.empty();
  }

  private void ensureDialedOrClear(Peer peer, Now now) {
    ensureDialed(peer, now).ifPresent(failure -> failRequests(peer, failure, now));
  }

  /** Drops the messages that are queued for a peer, and ends every wait for its responses. */
  private void failRequests(Peer peer, String detail, Now now) {
    peer.sendQueues().clear(detail);
    acks.completeAll(peer.id(), "unreachable: " + detail, now);
    context.reportDisconnected(peer.id());
  }

  private boolean hasExhaustedAttempts(Peer peer) {
    return peer.failures() >= attemptsBeforeDead;
  }

  // ---- Running dials ----

  /**
   * Dials an endpoint, either now or once other dials have finished. Returns false if too many
   * dials are queued.
   */
  boolean submit(Purpose.Dial dial) {
    return queue.submit(dial);
  }

  private void start(Purpose.Dial dial) {
    Link link = context.links().add(LinkId.outbound(++count), dial);
    running.put(dial, link);
    context.emit(new DialStarted(dial.endpoint()));
    context.schedule(context.settings().dialing().timeout(), new DialTimeout(link.id()));
    context.comm().dial(link.id(), dial.endpoint());
  }

  /** Handles a dial that reached an authenticated peer. */
  void succeeded(Purpose.Dial dial) {
    if (dial instanceof Purpose.Connect connect) {
      findDialing(connect).ifPresent(peer -> peer.setDialState(new DialState.Idle()));
    }
    ended(dial);
  }

  /**
   * Handles the failure of a dial or of the subsequent handshake.
   *
   * @param answered whether a link was established and the peer then closed it
   */
  void failed(Purpose.Dial dial, boolean answered, String detail, Now now) {
    context.emit(new DialFailed(dial.endpoint(), detail));
    ended(dial);
    if (dial instanceof Purpose.Connect connect) {
      findDialing(connect).ifPresent(peer -> countFailure(peer, answered, detail, now));
    }
  }

  private void ended(Purpose.Dial dial) {
    running.remove(dial);
    queue.ended(dial);
  }

  /**
   * Returns the peer that this dial is intended to reach, or empty if this is no longer the current
   * dial for that peer.
   */
  private Optional<Peer> findDialing(Purpose.Connect dial) {
    return context
        .links()
        .findPeer(dial.peer())
        .filter(peer -> peer.dialState().equals(new DialState.Dialing(dial)));
  }

  // ---- Failures and backoff ----

  private void countFailure(Peer peer, boolean answered, String detail, Now now) {
    peer.setDialState(new DialState.Idle());
    if (peer.isConnected()) {
      return;
    }
    peer.dialFailed(answered);
    Duration delay = backOff.afterFailures(peer.failures());
    peer.setNotBefore(now.elapsedNanos() + delay.toNanos());
    if (hasExhaustedAttempts(peer)) {
      giveUp(peer, detail, now);
    }
    // A peer that is exiting may answer one dial, so a run of unanswered ones is always completed.
    if (!hasExhaustedAttempts(peer) || (!answered && peer.unansweredDials() < attemptsBeforeDead)) {
      backOff(peer, delay);
    }
  }

  private void giveUp(Peer peer, String detail, Now now) {
    failRequests(peer, detail, now);
    if (peer.unansweredDials() == attemptsBeforeDead) {
      context.listener().presumedDead(peer.id(), now);
    }
  }

  private void backOff(Peer peer, Duration delay) {
    context.schedule(delay, new RedialDue(peer.id(), peer.startBackOff(false).number()));
  }

  /** Redials a peer whose backoff has ended. */
  void redialDue(RedialDue due, Now now) {
    context
        .links()
        .findPeer(due.peer())
        .filter(peer ->
            peer.dialState() instanceof DialState.BackingOff waiting
                && waiting.number() == due.backOff())
        .ifPresent(peer -> {
          peer.setDialState(new DialState.Idle());
          ensureDialedOrClear(peer, now);
        });
  }

  // ---- Links ----

  /**
   * Cancels any backoff or queued dial, because a link to the peer has opened. A dial that is
   * already running is not aborted.
   */
  void onLinkOpened(Peer peer) {
    peer.dialSucceeded();
    peer.setRedialWhenClosed(false);
    switch (peer.dialState()) {
      case DialState.Idle _ -> {}
      case DialState.BackingOff _ -> peer.setDialState(new DialState.Idle());
      case DialState.Dialing(Purpose.Connect dial) -> {
        if (queue.withdraw(dial)) {
          peer.setDialState(new DialState.Idle());
        }
      }
    }
  }

  /**
   * Handles the closing of the last open link to a peer. The peer is redialed if messages are
   * queued for it or if the link was lost. A peer that closed the link may have exited, so it is
   * redialed too, but later. However, if links to the peer repeatedly end soon after opening, the
   * peer may be closing them on purpose. In that case, the peer is redialed only when there is a
   * message to send.
   *
   * @param age how long the link was open
   */
  void onDisconnected(Peer peer, LinkEnd end, Duration age, Now now) {
    boolean flapping = age.compareTo(context.settings().grace()) < 0;
    peer.setFlaps(flapping ? peer.flaps() + 1 : 0);
    Duration delay =
        peer.flaps() > 1 ? backOff.afterFailures(peer.flaps() - 1) : backOff.afterLoss();
    peer.setNotBefore(now.elapsedNanos() + delay.toNanos());
    boolean mayRedial = peer.flaps() <= attemptsBeforeDead;
    if (!peer.sendQueues().isEmpty() || (end == LinkEnd.FAILED && mayRedial)) {
      ensureDialedOrClear(peer, now);
    } else if (end == LinkEnd.COMPLETED
        && mayRedial
        && peer.dialState() instanceof DialState.Idle) {
      context.schedule(
          EXIT_CHECK_DELAY, new RedialDue(peer.id(), peer.startBackOff(true).number()));
    }
    // A message that is still queued may be acknowledged on the next link.
    if (peer.sendQueues().isEmpty()) {
      acks.completeAll(peer.id(), "the link has closed", now);
    }
    context.reportDisconnected(peer.id());
  }

  /** Starts any dial that was waiting for this node's previous outbound link to close. */
  void onOutboundLinkClosed(Peer peer, Now now) {
    if (peer.redialWhenClosed() || !peer.sendQueues().isEmpty()) {
      peer.setRedialWhenClosed(false);
      ensureDialedOrClear(peer, now);
    }
  }

  /**
   * Stops dialing a peer and drops the messages queued for it. The peer's failure count is
   * preserved.
   */
  void abandon(Peer peer, String reason, Now now) {
    DialState state = peer.dialState();
    peer.setDialState(new DialState.Idle());
    peer.setRedialWhenClosed(false);
    peer.sendQueues().clear(reason);
    if (state instanceof DialState.Dialing(Purpose.Connect dial)) {
      Optional<Link> link = Optional.ofNullable(running.get(dial));
      ended(dial);
      link.ifPresent(started -> {
        context.links().remove(started);
        context.comm().abort(started.id(), reason);
      });
    }
    context.links().removeIfIdle(peer);
    acks.completeAll(peer.id(), reason, now);
    context.reportDisconnected(peer.id());
  }

  /** Prevents any more dials from starting. */
  void stop() {
    queue.stop();
  }

  /**
   * Exponential backoff with jitter. When a node goes down, the jitter prevents the other nodes
   * from redialing it all at once.
   */
  static final class BackOff {

    private static final int MAX_AFTER_LOSS_MILLIS = 20;

    private final long firstMillis;
    private final long longestMillis;
    private final Randomness randomness;

    BackOff(ConnectionSettings.Dialing settings, Randomness randomness) {
      this.firstMillis = Math.max(1, settings.firstBackOff().toMillis());
      this.longestMillis = Math.max(firstMillis, settings.longestBackOff().toMillis());
      this.randomness = randomness;
    }

    /**
     * Returns the delay after the given number of consecutive failures. That number must be at
     * least 1. The delay doubles with each failure until it reaches the maximum backoff. A random
     * amount of up to half the delay is then subtracted.
     */
    Duration afterFailures(int failures) {
      long full = firstMillis;
      for (int i = 1; i < failures && full < longestMillis; i++) {
        full *= 2;
      }
      full = Math.min(full, longestMillis);
      long half = full / 2;
      return Duration.ofMillis(half + randomness.nextInt(Math.toIntExact(full - half + 1)));
    }

    /**
     * Returns how long to wait before redialing after a link is lost. The delay of 1 to 20 ms gives
     * the remote side time to notice the loss (comm §2.4).
     */
    Duration afterLoss() {
      return Duration.ofMillis(1 + randomness.nextInt(MAX_AFTER_LOSS_MILLIS));
    }
  }
}
