// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.log;

import static org.slf4j.event.Level.DEBUG;
import static org.slf4j.event.Level.ERROR;
import static org.slf4j.event.Level.INFO;
import static org.slf4j.event.Level.WARN;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.SeedKind;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.message.EnumText;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CertificateRefusal;
import dev.hearsay.domain.port.InlineListener;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs a node's events for its operator.
 *
 * <p>Events that a peer can trigger at will are rate-limited. A repeated event is logged again
 * after a minute, along with the number of repetitions, and then at increasing intervals. In total,
 * at most {@value #MAX_SUBJECTS} combinations of peer and reason are logged per minute. Individual
 * messages and signature checks are not logged; the metrics count them. This class is thread-safe
 * and never blocks unless the appender does.
 */
public final class EventLog implements InlineListener {
  /** The maximum number of combinations of peer and reason that are logged per minute. */
  static final int MAX_SUBJECTS = 256;

  /**
   * The smallest backlog of waiting blocks that is logged. Smaller backlogs are normal, because
   * blocks often arrive out of order.
   */
  static final int MANY_BLOCKS = 100;

  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_TEXT_LENGTH = 200;
  private static final int MAX_REFUSAL_LENGTH = 600;

  private final Logger logger;
  private final LongSupplier elapsedNanos;
  private final PeerNames names;
  private final RepeatFilter<Subject> repeats = new RepeatFilter<>(INTERVAL, MAX_SUBJECTS);

  private final AbsentPeerTracker absences = new AbsentPeerTracker();

  /** The seeds that have been logged as unreachable and have not been reached since. */
  private final Set<Endpoint> unavailableSeeds = ConcurrentHashMap.newKeySet();

  /**
   * The channels that the node has joined. Until it joins a channel, a node knows no organization
   * but its own.
   */
  private final Set<ChannelId> channels = ConcurrentHashMap.newKeySet();

  /** The dial that failed last. A member is declared unreachable right after such a failure. */
  private volatile GossipEvent.@Nullable DialFailed lastFailedDial;

  /** The key by which repeated log lines are rate-limited. */
  private record Subject(String what, String who) {}

  /**
   * Creates an event log for one node. The log identifies peers by their PKI-IDs.
   *
   * @param logger the logger to write to
   * @param elapsedNanos a monotonic clock
   */
  public EventLog(Logger logger, LongSupplier elapsedNanos) {
    this(logger, elapsedNanos, peer -> Optional.empty());
  }

  /**
   * Creates an event log for one node.
   *
   * @param logger the logger to write to
   * @param elapsedNanos a monotonic clock
   * @param names looks up the name in the certificate of a newly discovered peer
   */
  public EventLog(
      Logger logger, LongSupplier elapsedNanos, Function<PkiId, Optional<String>> names) {
    this.logger = logger;
    this.elapsedNanos = elapsedNanos;
    this.names = new PeerNames(names);
  }

  @Override
  public void on(GossipEvent event) {
    switch (event) {
      case GossipEvent.MessageReceived e -> {}
      case GossipEvent.MessageSent e -> {}
      case GossipEvent.Dropped e -> {}
      case GossipEvent.SignaturesChecked e -> {}
      case GossipEvent.Rejected e -> rejected(e);
      case GossipEvent.SigningFailed e ->
          logRateLimited(
              ERROR, "signing", "", "cannot sign with this node's key: " + printable(e.detail()));
      case GossipEvent.DialStarted e -> log(DEBUG, "dialing " + printable(e.endpoint()));
      case GossipEvent.DialFailed e -> {
        lastFailedDial = e;
        log(DEBUG, "cannot reach " + printable(e.endpoint()) + ": " + printable(e.detail()));
      }
      case GossipEvent.LinkOpened e ->
          log(DEBUG, "opened link %s to %s of %s".formatted(e.link(), named(e.peer()), e.org()));
      case GossipEvent.LinkClosed e ->
          log(
              DEBUG,
              "closed link %s to %s: %s"
                  .formatted(e.link(), named(e.peer()), printable(e.cause())));
      case GossipEvent.SeedUnavailable e -> seedUnavailable(e);
      case GossipEvent.SeedReached e -> seedReached(e.endpoint(), e.kind(), e.peer());
      case GossipEvent.SeedRemoved e -> seedRemoved(e.endpoint(), e.kind());
      case GossipEvent.MemberAlive e -> alive(e);
      case GossipEvent.MemberUpdated e -> {}
      case GossipEvent.MemberDead e -> dead(e);
      case GossipEvent.MemberForgotten e -> {
        absences.forgot(e.peer());
        log(DEBUG, "forgot member %s: %s".formatted(named(e.peer()), EnumText.of(e.cause())));
      }
      case GossipEvent.DuplicateIdentity e -> duplicate(e);
      case GossipEvent.HiddenFromOtherOrgs e ->
          log(INFO, "no external endpoint is set: other organizations cannot see this node");
      case GossipEvent.IdentityLearned e -> {
        names.learn(e.peer());
        log(DEBUG, "learned identity of %s of %s".formatted(named(e.peer()), e.org()));
      }
      case GossipEvent.IdentityPurged e ->
          log(
              e.cause() == GossipEvent.PurgeCause.UNUSED ? DEBUG : INFO,
              "removed identity of %s: %s".formatted(named(e.peer()), EnumText.of(e.cause())));
      case GossipEvent.ChannelConfigured e -> {
        channels.add(e.channel());
        log(INFO, "channel %s: configuration %s is in effect".formatted(e.channel(), e.sequence()));
      }
      case GossipEvent.ChannelConfigRefused e ->
          log(
              WARN,
              "channel %s: rejected configuration %s: %s"
                  .formatted(e.channel(), e.sequence(), printable(e.detail())));
      case GossipEvent.ChannelLeft e -> {
        channels.remove(e.channel());
        absences.left(e.channel());
        log(INFO, "channel %s: left".formatted(e.channel()));
      }
      case GossipEvent.ChannelPeerOnline e ->
          log(
              absences.explainsOnline(e.channel(), e.peer()) ? DEBUG : INFO,
              "channel %s: peer %s is online".formatted(e.channel(), at(e.peer(), e.endpoint())));
      case GossipEvent.ChannelPeerOffline e ->
          log(
              absences.explainsOffline(e.channel(), e.peer()) ? DEBUG : INFO,
              "channel %s: peer %s is offline".formatted(e.channel(), at(e.peer(), e.endpoint())));
      case GossipEvent.BlocksSkipped e ->
          log(
              WARN,
              "channel %s: skipped %s blocks below %s: no peer has them"
                  .formatted(e.channel(), e.count(), Long.toUnsignedString(e.below())));
      case GossipEvent.SubscriberFailed e ->
          logRateLimited(ERROR, "subscriber", "", "a subscriber failed: " + printable(e.detail()));
      case GossipEvent.SubscriberCutOff e ->
          log(
              ERROR,
              "closed a subscription: too many unread blocks for longer than %s s"
                  .formatted(e.timeout().toSeconds()));
      case GossipEvent.BlockDelivered e -> delivered(e);
      case GossipEvent.ChannelPeers e -> {}
      case GossipEvent.LedgerHeight e -> {}
      case GossipEvent.BlockPushed e -> {}
      case GossipEvent.Verified e -> {}
      case GossipEvent.BlockCommitted e -> {}
      case GossipEvent.BlocksWaiting e -> waiting(e);
      case GossipEvent.PrivateDataHandled e -> {}
      // The components that report these events log what an operator needs to know about them.
      case GossipEvent.BlockUnreadable e -> {}
      case GossipEvent.StandingIn e -> {}
      case GossipEvent.WatchingOrderer e -> {}
      case GossipEvent.Fetching e -> {}
      case GossipEvent.OrdererFailed e -> {}
      case GossipEvent.Backfilling e -> {}
      case GossipEvent.PrivateDataCryptoFailed e -> {}
      case GossipEvent.LeaderChanged e ->
          log(
              INFO,
              "channel %s: this node is %s"
                  .formatted(e.channel(), e.leader() ? "the leader" : "not the leader"));
    }
  }

  /**
   * Logs a rejection. Checks the log level first, because rejections are frequent and most are not
   * logged.
   */
  private void rejected(GossipEvent.Rejected event) {
    Level level = isRoutine(event) ? DEBUG : WARN;
    if (logger.isEnabledForLevel(level)) {
      logRateLimited(
          level,
          event.reason().name(),
          event.source(),
          RejectionText.of(event.reason(), named(event.source()), explanation(event.detail())));
    }
  }

  private boolean isRoutine(GossipEvent.Rejected event) {
    return event.reason().isRoutine()
        || (event.reason() == Rejection.FOREIGN_IDENTITY
            && channels.isEmpty()
            && !CertificateRefusal.LOCAL_IDENTITY.isIn(event.detail()));
  }

  private void waiting(GossipEvent.BlocksWaiting event) {
    if (event.count() >= MANY_BLOCKS) {
      logRateLimited(
          WARN,
          "waiting",
          event.channel(),
          "channel %s: %s blocks are waiting for a missing earlier block"
              .formatted(event.channel(), event.count()));
    }
  }

  private void delivered(GossipEvent.BlockDelivered event) {
    if (logger.isDebugEnabled()) {
      String number = Long.toUnsignedString(event.number());
      log(
          DEBUG,
          "channel %s: block %s %s".formatted(event.channel(), number, EnumText.of(event.route())));
    }
  }

  private void alive(GossipEvent.MemberAlive event) {
    absences.returned(event.peer());
    boolean again = event.cause() == GossipEvent.AliveCause.RESURRECTED;
    log(
        INFO,
        "member %s is alive%s%s"
            .formatted(
                at(event.peer(), event.endpoint()),
                again ? " again" : "",
                whyNotDialable(event.endpoint())));
  }

  /** This is no warning, because a correct heartbeat can lose its secret on the way. */
  private static String whyNotDialable(Endpoint endpoint) {
    if (endpoint.isNone()) {
      return "; it has no external endpoint, and its secret is absent or is not a Secret message"
          + " with host:port";
    }
    return endpoint.isDialable() ? "" : "; its endpoint is not host:port";
  }

  private void dead(GossipEvent.MemberDead event) {
    absences.died(event.peer());
    log(
        event.cause() == GossipEvent.DeathCause.REPORTED ? INFO : WARN,
        "member %s is dead: %s%s"
            .formatted(
                at(event.peer(), event.endpoint()),
                EnumText.of(event.cause()),
                whyUnreachable(event)));
  }

  private String whyUnreachable(GossipEvent.MemberDead event) {
    GossipEvent.DialFailed dial = lastFailedDial;
    return event.cause() == GossipEvent.DeathCause.UNREACHABLE
            && dial != null
            && dial.endpoint().equals(event.endpoint())
        ? " (" + explanation(dial.detail()) + ")"
        : "";
  }

  private void seedUnavailable(GossipEvent.SeedUnavailable event) {
    if (unavailableSeeds.add(event.endpoint())) {
      repeats.forget(new Subject("seed", printable(event.endpoint())));
    }
    logRateLimited(
        WARN,
        "seed",
        event.endpoint(),
        "%s: %s; still trying"
            .formatted(seed(event.kind(), event.endpoint()), explanation(event.cause())));
  }

  private void seedReached(Endpoint endpoint, SeedKind kind, PkiId peer) {
    if (unavailableSeeds.remove(endpoint)) {
      log(INFO, "%s: reached %s".formatted(seed(kind, endpoint), named(peer)));
    }
  }

  private void seedRemoved(Endpoint endpoint, SeedKind kind) {
    if (unavailableSeeds.remove(endpoint)) {
      log(INFO, "%s: no longer configured; stopped trying".formatted(seed(kind, endpoint)));
    }
  }

  private static String seed(SeedKind kind, Endpoint endpoint) {
    return EnumText.of(kind) + " peer " + printable(endpoint);
  }

  private void duplicate(GossipEvent.DuplicateIdentity event) {
    logRateLimited(
        WARN,
        "duplicate",
        event.endpoint(),
        "another node at %s uses this node's identity; give each node its own certificate"
            .formatted(
                event.endpoint().isNone() ? "an unknown address" : printable(event.endpoint())));
  }

  private String at(PkiId peer, Endpoint endpoint) {
    return named(peer)
        + (endpoint.isNone() ? " without an endpoint" : " at " + printable(endpoint));
  }

  /**
   * Returns a peer's name. The name is sanitized because a certificate may contain arbitrary text.
   */
  private String named(Object peer) {
    return printable(names.of(peer.toString()));
  }

  private void log(Level level, String line) {
    logger.atLevel(level).log(line);
  }

  private void logRateLimited(Level level, String what, Object who, String line) {
    if (logger.isEnabledForLevel(level)) {
      repeats
          .tryPass(new Subject(what, printable(who)), elapsedNanos.getAsLong())
          .ifPresent(before -> log(level, line + before.asSuffix()));
    }
  }

  /**
   * Sanitizes text from a peer: the result is a single line of limited length with no control
   * characters.
   */
  private static String printable(Object value) {
    return PrintableText.of(value.toString(), MAX_TEXT_LENGTH);
  }

  /** Like {@link #printable}, but leaves room for a refused certificate's names and the remedy. */
  private static String explanation(String detail) {
    return Stream.of(CertificateRefusal.values()).anyMatch(refusal -> refusal.isIn(detail))
        ? PrintableText.of(detail, MAX_REFUSAL_LENGTH)
        : printable(detail);
  }
}
