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
 * The source of this node's heartbeats (discovery §4). It pushes a heartbeat to random peers every
 * {@code aliveTimeInterval}, and also creates the heartbeats for membership requests and responses.
 *
 * <p>A heartbeat's timestamp has two parts: the incarnation, which is the wall-clock time at
 * startup, and a sequence number that increases with each message. Peers that have seen a higher
 * incarnation for this identity reject this node's heartbeats. {@link OtherIncarnation} decides
 * when this node should raise its incarnation in response.
 *
 * <p>Only one heartbeat is signed at a time. All callers that ask for a heartbeat while one is
 * being signed receive that heartbeat. If signing fails, the waiting callers do not receive a
 * heartbeat, and signing is retried for the next periodic heartbeat. If signing takes too long, a
 * failure is reported at every heartbeat interval, because a signing call that hangs does not
 * report an error itself.
 */
final class HeartbeatPublisher {

  /**
   * The heartbeat interval is divided by this number to get the delay before each extra heartbeat.
   * Two extra heartbeats are sent after the first member is discovered, and when the metadata
   * changes.
   */
  private static final int EARLY_HEARTBEAT_FRACTION = 25;

  /** Metadata may cause two extra heartbeats in this many intervals, which at most doubles them. */
  private static final int INTERVALS_PER_METADATA_PUSH = 2;

  /**
   * How long a signing call may take before it is reported as a failure. The signature is still
   * used if it arrives later.
   */
  private static final Duration SIGNING_DEADLINE = Duration.ofSeconds(15);

  private final DiscoveryContext node;
  private final SelfDescription self;
  private final DiscoverySettings settings;
  private final MembershipTable table;

  /** The start of the period in which heartbeats include this node's identity. */
  private long publishingSinceNanos;

  private Bytes metadata;
  private long features;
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
  private boolean hasLivePeers;
  private @Nullable Long metadataPushedNanos;

  HeartbeatPublisher(DiscoveryContext node, MembershipTable table, Now start) {
    this.node = node;
    this.self = node.self();
    this.settings = node.settings();
    this.table = table;
    this.incarnation = start.wallNanos();
    this.publishingSinceNanos = start.elapsedNanos();
    this.metadata = self.metadata();
    this.features = node.heartbeatNonce();
    this.pushToPeers = (alive, now) -> node.services().messenger().gossip(alive, PkiId.NONE, now);
  }

  /**
   * Returns this node as a member. The same object is returned until something changes. Its
   * envelope is empty until the first heartbeat has been signed.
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

  /** Sets the metadata for subsequent heartbeats, and pushes it soon unless it changes often. */
  void updateMetadata(Bytes changed, Now now) {
    Duration pause = settings.aliveTimeInterval().multipliedBy(INTERVALS_PER_METADATA_PUSH);
    boolean mayPush = metadataPushedNanos == null || now.hasPassed(pause, metadataPushedNanos);
    if (hasLivePeers && mayPush && !changed.equals(metadata)) {
      metadataPushedNanos = now.elapsedNanos();
      pushSoon();
    }
    metadata = changed;
    member = null;
  }

  void advertise(long feature) {
    features |= feature;
  }

  void advertiseSoon(long feature) {
    if (hasLivePeers && (features & feature) == 0) {
      pushSoon();
    }
    advertise(feature);
  }

  private void pushSoon() {
    earlyHeartbeatRepeated = false;
    if (!earlyHeartbeatScheduled) {
      scheduleEarlyHeartbeat();
    }
  }

  // ---- Heartbeats ----

  void start() {
    scheduleHeartbeat();
  }

  void heartbeatDue(Now now) {
    scheduleHeartbeat();
    if (signing && now.hasPassed(SIGNING_DEADLINE, draftedNanos)) {
      reportFailure("no signature within " + SIGNING_DEADLINE.toSeconds() + " seconds");
    }
    if (table.isAlone()) {
      publishingSinceNanos = now.elapsedNanos();
    }
    sendHeartbeat(now);
  }

  private void scheduleHeartbeat() {
    node.schedule(settings.aliveTimeInterval(), new DiscoveryTimer.HeartbeatDue());
  }

  /**
   * Schedules two extra heartbeats when the first member is discovered, so that the network forms
   * without waiting for a full interval. With only one extra heartbeat, a few peers would not be
   * reached. Those peers would not know this node yet, and would therefore reject its later
   * messages.
   */
  void onMemberAlive() {
    if (!earlyHeartbeatScheduled && !hasLivePeers) {
      scheduleEarlyHeartbeat();
    }
  }

  void earlyHeartbeatDue(Now now) {
    earlyHeartbeatScheduled = false;
    sendHeartbeat(now);
    if (hasLivePeers && !earlyHeartbeatRepeated) {
      earlyHeartbeatRepeated = true;
      scheduleEarlyHeartbeat();
    }
  }

  private void scheduleEarlyHeartbeat() {
    earlyHeartbeatScheduled = true;
    node.schedule(
        settings.aliveTimeInterval().dividedBy(EARLY_HEARTBEAT_FRACTION),
        new DiscoveryTimer.EarlyHeartbeatDue());
  }

  /** Pushes a new heartbeat to random peers, unless there are no live members. */
  private void sendHeartbeat(Now now) {
    hasLivePeers = !table.isAlone();
    if (hasLivePeers) {
      requestNew(pushToPeers, now);
    }
  }

  // ---- Heartbeats for requests and responses ----

  /** Returns the latest heartbeat if it is less than one heartbeat interval old. */
  Optional<SignedMessage> recent(Now now) {
    return Optional.ofNullable(latest)
        .filter(_ -> !now.hasPassed(settings.aliveTimeInterval(), latestNanos));
  }

  /**
   * Passes a newly signed heartbeat to the callback. The callback is not invoked if signing fails.
   * A callback that is already waiting is invoked only once.
   */
  void requestNew(BiConsumer<SignedMessage, Now> callback, Now now) {
    waiting.add(callback);
    if (!signing) {
      sign(now);
    }
  }

  /**
   * Works like {@link #requestNew}, but limits the number of waiting callbacks. Used for work that
   * other nodes trigger.
   *
   * @return false if too many callbacks are already waiting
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
            features,
            new AliveMessage(membership, new PeerTime(incarnation, sequence), identityAt(now)));
    node.signatures()
        .sign(
            draft,
            Optional.of(new Secret(self.internalEndpoint())),
            this::onSigned,
            this::onSigningFailed);
  }

  /**
   * Returns the identity to include in a heartbeat. Peers need the identity to verify this node's
   * first heartbeats. Later heartbeats omit the identity, because peers have stored it by then. The
   * period starts again for as long as this node is alone, because no peer has seen the identity.
   */
  private PeerIdentity identityAt(Now now) {
    boolean isPublished = now.hasPassed(settings.publishCertPeriod(), publishingSinceNanos);
    return isPublished ? PeerIdentity.NONE : self.identity().identity();
  }

  private void onSigned(SignedMessage alive, Now now) {
    if (alive.content() instanceof AliveMessage content
        && content.time().incarnation() != incarnation) {
      sign(now); // The incarnation was raised in the meantime.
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
    node.emit(new GossipEvent.SigningFailed(detail));
  }

  private List<BiConsumer<SignedMessage, Now>> takeWaiting() {
    List<BiConsumer<SignedMessage, Now>> served = List.copyOf(waiting);
    waiting.clear();
    signing = false;
    return served;
  }

  // ---- Incarnation ----

  /** Returns whether this node has sent a heartbeat with the given timestamp. */
  boolean hasSent(PeerTime time) {
    return time.incarnation() == incarnation
        && Long.compareUnsigned(time.sequence(), sequence) <= 0;
  }

  /**
   * Returns whether peers that have seen the given timestamp would reject this node's heartbeats.
   */
  boolean isOutdatedBy(PeerTime time) {
    return time.isAfter(incarnation, sequence);
  }

  /**
   * Raises this node's incarnation above another incarnation of the same identity, and sends a
   * heartbeat immediately.
   *
   * @return false if the incarnation was not raised, either because the other incarnation is not
   *     higher than this node's or because the other incarnation has the maximum possible value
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
