// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.Member;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the alive messages of this node: a heartbeat to random peers in every {@code
 * aliveTimeInterval}, and those that requests and responses need.
 *
 * <p>The timestamp consists of the incarnation, which is the wall clock at the start, and a
 * sequence number that grows with each message. If others know a greater incarnation, they reject
 * this one; {@link OtherIncarnation} decides when this node continues above it.
 *
 * <p>At most one message is being signed at a time. Whoever needs one meanwhile gets the same. If
 * signing fails, those who waited get none, and the next heartbeat tries again. A signature that is
 * overdue is reported at every heartbeat, because a key that blocks reports nothing itself.
 */
final class HeartbeatPublisher {

  /** The extra heartbeats after the first member was found come after this part of the interval. */
  private static final int EARLY_HEARTBEAT_FRACTION = 25;

  /** A signature that takes longer counts as a failure. The result is still used if it arrives. */
  private static final Duration SIGNING_DEADLINE = Duration.ofSeconds(15);

  private final DiscoveryNode node;
  private final SelfDescription self;
  private final DiscoverySettings settings;
  private final MembershipTable table;
  private final long startNanos;

  private Bytes metadata;
  private long incarnation;
  private long sequence;

  private boolean signing;
  private long draftedNanos;
  private final Set<BiConsumer<SignedMessage, Now>> waiting = new LinkedHashSet<>();
  private @Nullable SignedMessage latest;
  private long latestNanos;
  private @Nullable NetworkMember member;

  private final BiConsumer<SignedMessage, Now> pushToPeers;
  private boolean earlyHeartbeatScheduled;
  private boolean earlyHeartbeatRepeated;
  private boolean hasAudience;

  HeartbeatPublisher(DiscoveryNode node, MembershipTable table, Now start) {
    this.node = node;
    this.self = node.self();
    this.settings = node.settings();
    this.table = table;
    this.incarnation = start.wallNanos();
    this.startNanos = start.elapsedNanos();
    this.metadata = self.metadata();
    this.pushToPeers = (alive, now) -> node.services().messenger().gossip(alive, PkiId.NONE, now);
  }

  /**
   * This node as a member; the same object until something changes. The envelope is empty until the
   * first message is signed.
   */
  NetworkMember member() {
    NetworkMember current = member;
    if (current == null) {
      Envelope envelope = latest == null ? Envelope.unsigned(Bytes.EMPTY) : latest.envelope();
      current =
          new NetworkMember(
              self.pkiId(), self.externalEndpoint(), self.internalEndpoint(), metadata, envelope);
      member = current;
    }
    return current;
  }

  /** Changes the metadata from the next message on. */
  void updateMetadata(Bytes changed) {
    metadata = changed;
    member = null;
  }

  // ---- heartbeats ----

  void start() {
    scheduleHeartbeat();
  }

  void heartbeatDue(Now now) {
    scheduleHeartbeat();
    if (signing && now.hasPassed(SIGNING_DEADLINE, draftedNanos)) {
      reportFailure("no signature within " + SIGNING_DEADLINE.toSeconds() + " seconds");
    }
    sendHeartbeat(now);
  }

  private void scheduleHeartbeat() {
    node.services()
        .timers()
        .schedule(settings.aliveTimeInterval(), new DiscoveryTimer.HeartbeatDue());
  }

  /**
   * The first member was found: two extra heartbeats follow soon, so that the network forms faster
   * than the interval. One alone misses a few peers, which would reject later messages.
   */
  void onMemberAlive() {
    if (!earlyHeartbeatScheduled && !hasAudience) {
      scheduleEarlyHeartbeat();
    }
  }

  void earlyHeartbeatDue(Now now) {
    earlyHeartbeatScheduled = false;
    sendHeartbeat(now);
    if (hasAudience && !earlyHeartbeatRepeated) {
      earlyHeartbeatRepeated = true;
      scheduleEarlyHeartbeat();
    }
  }

  private void scheduleEarlyHeartbeat() {
    earlyHeartbeatScheduled = true;
    node.services()
        .timers()
        .schedule(
            settings.aliveTimeInterval().dividedBy(EARLY_HEARTBEAT_FRACTION),
            new DiscoveryTimer.EarlyHeartbeatDue());
  }

  /** Pushes a new message to random peers, unless no member is alive. */
  private void sendHeartbeat(Now now) {
    hasAudience = !table.isAlone();
    if (hasAudience) {
      requestNew(pushToPeers, now);
    }
  }

  // ---- messages for requests and responses ----

  /** The latest message, if it is younger than the alive interval. */
  Optional<SignedMessage> recent(Now now) {
    return Optional.ofNullable(latest)
        .filter(ignored -> !now.hasPassed(settings.aliveTimeInterval(), latestNanos));
  }

  /**
   * Passes on a message that was not sent before; nothing if signing fails. A callback that waits
   * already is called once.
   */
  void requestNew(BiConsumer<SignedMessage, Now> callback, Now now) {
    waiting.add(callback);
    if (!signing) {
      sign(now);
    }
  }

  /**
   * As {@link #requestNew}, for what other nodes cause.
   *
   * @return false if too many wait already
   */
  boolean tryRequestNew(BiConsumer<SignedMessage, Now> callback, Now now) {
    if (waiting.size() >= node.limits().maxWaiting()) {
      return false;
    }
    requestNew(callback, now);
    return true;
  }

  private void sign(Now now) {
    signing = true;
    draftedNanos = now.elapsedNanos();
    sequence++;
    Member membership = new Member(self.externalEndpoint(), metadata, self.pkiId());
    GossipMessage draft =
        GossipMessage.of(
            node.heartbeatNonce(),
            new AliveMessage(membership, new PeerTime(incarnation, sequence), identityAt(now)));
    node.signatures()
        .sign(
            draft,
            Optional.of(new Secret(self.internalEndpoint())),
            this::onSigned,
            this::onSigningFailed);
  }

  /** Peers need the identity to verify the first messages; later they have it. */
  private PeerIdentity identityAt(Now now) {
    boolean isPublished = now.hasPassed(settings.publishCertPeriod(), startNanos);
    return isPublished ? PeerIdentity.NONE : self.identity().identity();
  }

  private void onSigned(SignedMessage alive, Now now) {
    if (alive.content() instanceof AliveMessage content
        && content.time().incarnation() != incarnation) {
      sign(now); // The incarnation was raised meanwhile.
      return;
    }
    latest = alive;
    member = null;
    latestNanos = draftedNanos;
    takeWaiting().forEach(callback -> callback.accept(alive, now));
  }

  private void onSigningFailed(String detail, Now now) {
    reportFailure(detail);
    takeWaiting();
  }

  private void reportFailure(String detail) {
    node.services().metrics().on(new GossipEvent.SigningFailed(detail));
  }

  private List<BiConsumer<SignedMessage, Now>> takeWaiting() {
    List<BiConsumer<SignedMessage, Now>> served = List.copyOf(waiting);
    waiting.clear();
    signing = false;
    return served;
  }

  // ---- incarnation ----

  /** Whether a message with this timestamp was sent here. */
  boolean hasSent(PeerTime time) {
    return time.incarnation() == incarnation
        && Long.compareUnsigned(time.sequence(), sequence) <= 0;
  }

  /** Whether peers that know a message with this timestamp reject those of this node. */
  boolean isOutdatedBy(PeerTime time) {
    return time.isAfter(incarnation, sequence);
  }

  /**
   * Continues above another incarnation of this identity, and sends a heartbeat at once.
   *
   * @return false, without effect, if the other one is not greater, or the greatest possible
   */
  boolean raiseIncarnation(PeerTime other, Now now) {
    long next = other.incarnation() + 1;
    if (!isOutdatedBy(other) || next == 0) {
      return false;
    }
    incarnation = next;
    sequence = 0;
    latest = null;
    member = null;
    requestNew(pushToPeers, now);
    return true;
  }
}
