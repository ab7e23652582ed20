// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.Fingerprint;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.MessageCheck;
import dev.hearsay.domain.trust.MessageCheck.Signer;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.util.Optional;

/**
 * The handler for heartbeats (alive messages) from other nodes (discovery §5 and §6). It covers
 * every step from a heartbeat's arrival to the update of the membership table.
 *
 * <p>A heartbeat can arrive in a push, in a membership request (where it introduces the sender), or
 * in the member lists of a membership response. Each heartbeat goes through three steps:
 *
 * <ol>
 *   <li><b>Admission</b> rejects stale and malformed heartbeats. Most heartbeats arrive several
 *       times, so this step precedes the expensive signature check.
 *   <li><b>Verification</b> of the signature (discovery §5.1) runs outside the node loop.
 *   <li><b>Applying</b> the heartbeat starts with another freshness check, because a newer
 *       heartbeat may have arrived in the meantime. The handler then updates the table. If the
 *       heartbeat was pushed, the handler forwards it. If it came in a request, the handler sends a
 *       response.
 * </ol>
 */
final class AliveHandler {

  /**
   * The way in which a heartbeat arrived. This determines what the heartbeat may change and what
   * happens next.
   */
  private sealed interface Origin {

    /** Returns the authenticated peer that sent the heartbeat, which is not always its author. */
    PkiId from();

    default HeartbeatPath pathOf(MemberEntry.Update heartbeat) {
      if (from().equals(heartbeat.author())) {
        return HeartbeatPath.DIRECT;
      }
      return this instanceof Pushed ? HeartbeatPath.FORWARDED : HeartbeatPath.LISTED;
    }

    /** The heartbeat was pushed as a standalone message. It is forwarded if it is new. */
    record Pushed(PkiId from) implements Origin {}

    /**
     * The heartbeat introduces the sender of a membership request. The request is then answered.
     *
     * @param knownMembers the fingerprint of the members that the sender knows; empty if it sent
     *     none
     */
    record Requested(ConnectionInfo requester, long nonce, Bytes knownMembers) implements Origin {
      @Override
      public PkiId from() {
        return requester.peer().pkiId();
      }
    }

    /** The heartbeat was in a response's list of live members. */
    record ListedAlive(PkiId from) implements Origin {}

    /**
     * The heartbeat was in a response's list of dead members. Such a heartbeat can add a previously
     * unknown member, or end the timeout of a member that is already overdue.
     */
    record ListedDead(PkiId from) implements Origin {}
  }

  private final DiscoveryContext node;
  private final Rejections rejections;
  private final MemberLifecycle lifecycle;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final OtherIncarnation other;
  private final MembershipSync sync;
  private final MembershipResponder responder;
  private final Reconnector reconnector;

  AliveHandler(
      DiscoveryContext node,
      MemberLifecycle lifecycle,
      HeartbeatPublisher heartbeats,
      OtherIncarnation other,
      MembershipSync sync,
      MembershipResponder responder,
      Reconnector reconnector) {
    this.node = node;
    this.rejections = node.rejections();
    this.lifecycle = lifecycle;
    this.table = lifecycle.table();
    this.heartbeats = heartbeats;
    this.other = other;
    this.sync = sync;
    this.responder = responder;
    this.reconnector = reconnector;
  }

  // ---- Arrival ----

  /** Handles a heartbeat pushed by {@code from}. */
  void receive(SignedMessage message, AliveMessage alive, PkiId from, Now now) {
    admit(message, alive, new Origin.Pushed(from), now);
  }

  /**
   * Handles a membership request (discovery §5.3). The response is sent once the sender's heartbeat
   * has been verified.
   */
  void receive(MembershipRequest request, ConnectionInfo from, long nonce, Now now) {
    if (from.peer().isExpiredAt(now.wall())) {
      rejections.add(Rejection.EXPIRED_IDENTITY, from.peer().pkiId(), "the requester's identity");
      return;
    }
    Origin.Requested origin = new Origin.Requested(from, nonce, Fingerprint.in(request.known()));
    Envelope introduction = request.selfInformation();
    table
        .find(origin.from())
        .filter(sender -> isVerifiedAlready(introduction, sender))
        .ifPresentOrElse(
            sender -> {
              boolean wasAlive = table.isAlive(sender.pkiId());
              answer(origin, sender.member().externalEndpoint(), wasAlive, now);
            },
            () -> decode(introduction, origin, now));
  }

  private static boolean isVerifiedAlready(Envelope introduction, MemberEntry sender) {
    return sender.envelope().isCopyOf(introduction)
        && (sender.hasSecret() || introduction.secret().isEmpty());
  }

  /**
   * Handles a membership response that this node requested (discovery §5.4). An invalid element
   * does not affect the others.
   */
  void receive(MembershipResponse response, PkiId from, Now now) {
    response.alive().forEach(element -> decode(element, new Origin.ListedAlive(from), now));
    response.dead().forEach(element -> decode(element, new Origin.ListedDead(from), now));
  }

  private void decode(Envelope envelope, Origin origin, Now now) {
    switch (node.services().codec().decode(envelope)) {
      case Decoded.Value<SignedMessage>(SignedMessage message)
          when message.content() instanceof AliveMessage alive ->
          admit(message, alive, origin, now);
      case Decoded.Value<SignedMessage> other ->
          reject(Rejection.UNEXPECTED_ELEMENT, origin, "not an alive message");
      case Decoded.Failed<SignedMessage> failed ->
          reject(Rejection.of(failed.reason()), origin, failed.explanation());
    }
  }

  // ---- Admission ----

  private void admit(SignedMessage message, AliveMessage alive, Origin origin, Now now) {
    if (node.isSelf(alive.author())) {
      admitOwn(message, alive, origin, now);
      return;
    }
    switch (origin) {
      case Origin.Requested requested -> admitIntroduction(message, alive, requested, now);
      case Origin.ListedDead listed -> admitReportedDead(message, alive, listed, now);
      case Origin.Pushed pushed -> admitIfNew(message, alive, pushed, now);
      case Origin.ListedAlive listed -> admitIfNew(message, alive, listed, now);
    }
  }

  private void admitIfNew(SignedMessage message, AliveMessage alive, Origin origin, Now now) {
    switch (lifecycle.freshness(alive.author(), alive.time(), message.envelope())) {
      case NEW, ADDS_SECRET -> verifyByAuthor(message, alive, origin, now);
      case STALE -> rejectStale(alive, origin);
      case KNOWN -> {
        // The heartbeat may have arrived in a response first, in which case it has not been
        // forwarded yet.
        if (origin instanceof Origin.Pushed && !relay(message, alive, origin, now)) {
          rejectStale(alive, origin);
        }
      }
    }
  }

  private void admitReportedDead(
      SignedMessage message, AliveMessage alive, Origin origin, Now now) {
    MemberEntry known = table.find(alive.author()).orElse(null);
    if (known == null && lifecycle.ignoresReport(alive.author(), alive.time(), now)) {
      rejectStale(alive, origin);
    } else if (known != null && known.envelope().isCopyOf(message.envelope())) {
      expireIfOverdue(alive, now);
    } else if (known == null
        || lifecycle.findOverdue(alive.author(), alive.time(), now).isPresent()) {
      verifyByAuthor(message, alive, origin, now);
    }
  }

  private void admitIntroduction(
      SignedMessage message, AliveMessage alive, Origin.Requested origin, Now now) {
    ValidatedIdentity requester = origin.requester().peer();
    if (!alive.author().equals(requester.pkiId())) {
      reject(Rejection.SENDER_MISMATCH, origin, "introduces " + alive.author());
    } else if (!rejectIfMalformed(message, alive, origin)) {
      verify(message, alive, signer(alive, requester), origin, now);
    }
  }

  /**
   * Handles a heartbeat that has this node's PKI-ID. An echo of a heartbeat that this node sent is
   * rejected. Any other such heartbeat comes from a second node with the same identity or from an
   * earlier run of this node.
   */
  private void admitOwn(SignedMessage message, AliveMessage alive, Origin origin, Now now) {
    if (origin instanceof Origin.Requested) {
      Rejection reason =
          node.isSelf(origin.from()) ? Rejection.OWN_PKI_ID : Rejection.SENDER_MISMATCH;
      reject(reason, origin, "the message carries this node's identity");
    } else if (origin instanceof Origin.ListedDead && !heartbeats.isOutdatedBy(alive.time())) {
      return; // Peers may list an earlier run of this node as dead.
    } else if (!rejectIfKnownOwn(alive.time(), origin, now)
        && !rejectIfMalformed(message, alive, origin)) {
      verify(message, alive, new Signer.Known(node.self().identity()), origin, now);
    }
  }

  /**
   * Rejects a heartbeat with this node's PKI-ID if the heartbeat is already known, and returns
   * whether it was rejected. Called both before and after verification.
   */
  private boolean rejectIfKnownOwn(PeerTime time, Origin origin, Now now) {
    boolean isKnown = heartbeats.hasSent(time) || !other.isNew(time);
    if (isKnown) {
      reject(Rejection.STALE_ALIVE, origin, "this node's own alive message");
      other.onKnown(time, now);
    }
    return isKnown;
  }

  /** Rejects the message if it is malformed, and returns whether it was rejected. */
  private boolean rejectIfMalformed(SignedMessage message, AliveMessage alive, Origin origin) {
    Optional<Rejection> defect = findDefect(message.envelope(), alive);
    defect.ifPresent(reason -> reject(reason, origin, "alive message of " + alive.author()));
    return defect.isPresent();
  }

  private Optional<Rejection> findDefect(Envelope envelope, AliveMessage alive) {
    if (envelope.weight() > node.limits().maxAliveBytes()
        || alive.membership().metadata().length() > node.limits().maxMetadataBytes()) {
      return Optional.of(Rejection.OVERSIZED_MESSAGE);
    }
    if (!alive.author().isWellFormed()) {
      return Optional.of(Rejection.BAD_PKI_ID_LENGTH);
    }
    if (!isPrintable(alive.membership().externalEndpoint())) {
      return Optional.of(Rejection.MALFORMED_ENDPOINT);
    }
    return envelope.signature().isEmpty()
        ? Optional.of(Rejection.MISSING_SIGNATURE)
        : Optional.empty();
  }

  /**
   * Returns whether an endpoint is short enough and free of control characters. The endpoint does
   * not have to be dialable, because Fabric peers do not check for that and will forward heartbeats
   * with endpoints that cannot be dialed (discovery §5.1).
   */
  private static boolean isPrintable(Endpoint endpoint) {
    return endpoint.text().length() <= MemberEntry.MAX_ENDPOINT_LENGTH
        && endpoint.text().chars().noneMatch(Character::isISOControl);
  }

  // ---- Verification ----

  private void verifyByAuthor(SignedMessage message, AliveMessage alive, Origin origin, Now now) {
    if (rejectIfMalformed(message, alive, origin)) {
      return;
    }
    Optional<ValidatedIdentity> known = node.identities().get(alive.author(), now);
    if (known.isPresent()) {
      verify(message, alive, signer(alive, known.get()), origin, now);
    } else if (!alive.identity().isNone()) {
      verify(message, alive, new Signer.Carried(alive.identity()), origin, now);
    } else {
      rejectUnknownAuthor(alive, origin, now);
    }
  }

  private static Signer signer(AliveMessage alive, ValidatedIdentity known) {
    return alive.identity().isNone() || alive.identity().equals(known.identity())
        ? new Signer.Known(known)
        : new Signer.Carried(alive.identity());
  }

  private void verify(
      SignedMessage message, AliveMessage alive, Signer signer, Origin origin, Now now) {
    if (signer instanceof Signer.Known known && known.identity().isExpiredAt(now.wall())) {
      reject(Rejection.EXPIRED_IDENTITY, origin, "of " + alive.author());
      return;
    }
    node.verifications()
        .verify(
            new MessageCheck(message, alive.author(), signer),
            origin.from(),
            now,
            rejections.unlessFailed(
                origin.from(),
                "alive message of " + alive.author(),
                (verified, later) -> apply(verified, alive, origin, later)));
  }

  // ---- Application ----

  private void apply(VerifiedMessage message, AliveMessage alive, Origin origin, Now now) {
    if (node.isSelf(alive.author())) {
      applyOwn(message, alive, origin, now);
      return;
    }
    if (!storeIdentity(message, alive, origin, now)) {
      rejectUnknownAuthor(alive, origin, now);
      return;
    }
    MemberEntry.Update update = MemberEntry.Update.of(message, alive, node.self().org());
    if (isFormerSelf(update, origin)) {
      reject(Rejection.STALE_ALIVE, origin, update.author() + ", a former identity of this node");
      return;
    }
    switch (origin) {
      case Origin.Pushed pushed -> applyPushed(message.signed(), alive, update, pushed, now);
      case Origin.ListedAlive listed -> update(update, listed, now);
      case Origin.Requested requested -> applyIntroduction(update, requested, now);
      case Origin.ListedDead listed -> {
        expireIfOverdue(alive, now);
        if (!lifecycle.addReportedDead(update, now)) {
          reject(Rejection.MEMBERSHIP_FULL, listed, "no room for dead member " + update.author());
        }
      }
    }
  }

  /**
   * Returns whether the heartbeat's author is the identity that this node had before it restarted
   * with a new certificate. For a while after the restart, peers keep reporting the old identity at
   * this node's endpoint. Accepting those reports would cause the node to dial itself. If an
   * unrelated member claims this node's endpoint, that member is still accepted as soon as it
   * contacts this node directly.
   */
  private boolean isFormerSelf(MemberEntry.Update update, Origin origin) {
    return node.policy().isOwn(update.org())
        && isOwnEndpoint(update)
        && !heartbeats.isOutdatedBy(update.time())
        && !origin.from().equals(update.author())
        && table.find(update.author()).isEmpty();
  }

  /**
   * Returns whether an update has this node's endpoint. If the heartbeat was forwarded through
   * another organization, its internal endpoint has been stripped, so only the external endpoint
   * can be compared.
   */
  private boolean isOwnEndpoint(MemberEntry.Update update) {
    Endpoint external = node.self().externalEndpoint();
    return update.internalEndpoint().isNone()
        ? !external.isNone() && external.equals(update.externalEndpoint())
        : update.internalEndpoint().equals(node.self().internalEndpoint());
  }

  /**
   * Stores the identity that was included in the message or proven in a handshake. An identity that
   * was removed during verification is not added back.
   */
  private boolean storeIdentity(
      VerifiedMessage message, AliveMessage alive, Origin origin, Now now) {
    if (node.identities().get(alive.author(), now).isPresent()) {
      return true;
    }
    boolean proved = !alive.identity().isNone() || origin instanceof Origin.Requested;
    if (proved) {
      node.identities().put(message.author(), now);
    }
    return proved;
  }

  private void expireIfOverdue(AliveMessage authentic, Now now) {
    lifecycle
        .expireIfOverdue(authentic.author(), authentic.time(), now)
        .ifPresent(reconnector::onDeclaredDead);
  }

  private void applyIntroduction(MemberEntry.Update update, Origin.Requested origin, Now now) {
    boolean wasAlive = table.isAlive(origin.from());
    update(update, origin, now);
    boolean isOutdated =
        table
            .find(origin.from())
            .filter(known -> known.hasHigherIncarnationThan(update))
            .isPresent();
    // If the requester's incarnation is outdated, ignore the fingerprint in the request. The
    // response then lists all members, and includes the heartbeat that shows a higher incarnation
    // for the requester's identity.
    Origin.Requested answered =
        isOutdated ? new Origin.Requested(origin.requester(), origin.nonce(), Bytes.EMPTY) : origin;
    answer(answered, update.externalEndpoint(), wasAlive, now);
  }

  private void applyPushed(
      SignedMessage message,
      AliveMessage alive,
      MemberEntry.Update update,
      Origin origin,
      Now now) {
    MemberLifecycle.Outcome outcome = update(update, origin, now);
    boolean relayed = relay(message, alive, origin, now);
    if (outcome == MemberLifecycle.Outcome.UNCHANGED && !relayed) {
      reject(Rejection.STALE_ALIVE, origin, "a newer message arrived during verification");
    }
  }

  private MemberLifecycle.Outcome update(MemberEntry.Update update, Origin origin, Now now) {
    MemberLifecycle.Outcome outcome = lifecycle.applyUpdate(update, origin.pathOf(update), now);
    switch (outcome) {
      case BECAME_ALIVE -> {
        sync.onMemberAlive();
        heartbeats.onMemberAlive();
      }
      case FULL -> reject(Rejection.MEMBERSHIP_FULL, origin, "no room for " + update.author());
      case POSSIBLY_LATE -> {
        reject(Rejection.STALE_ALIVE, origin, update.author() + " is unreachable");
        reconnector.probeSoon(update.author(), now);
      }
      case ALREADY_IGNORED ->
          reject(Rejection.STALE_ALIVE, origin, update.author() + " is unreachable");
      case UPDATED, UNCHANGED -> {}
    }
    return outcome;
  }

  /**
   * Forwards a pushed heartbeat if it is the newest one from its author and has not been forwarded
   * before (discovery §5.2).
   *
   * @return whether this call forwarded the heartbeat
   */
  private boolean relay(SignedMessage copy, AliveMessage alive, Origin origin, Now now) {
    Optional<Envelope> newest = lifecycle.takeForRelay(alive.author(), copy.envelope());
    newest.ifPresent(envelope ->
        node.services()
            .messenger()
            .gossip(new SignedMessage(envelope, copy.message()), origin.from(), now));
    return newest.isPresent();
  }

  private void applyOwn(VerifiedMessage message, AliveMessage alive, Origin origin, Now now) {
    if (!rejectIfKnownOwn(alive.time(), origin, now)) {
      boolean isDead = origin instanceof Origin.ListedDead;
      reject(Rejection.OWN_PKI_ID, origin, other.update(message, alive, isDead, now));
    }
  }

  private void answer(Origin.Requested origin, Endpoint external, boolean wasAlive, Now now) {
    responder.answer(
        origin.requester().peer(), external, origin.nonce(), origin.knownMembers(), wasAlive, now);
  }

  // ---- Rejection ----

  private void rejectUnknownAuthor(AliveMessage alive, Origin origin, Now now) {
    reject(Rejection.UNKNOWN_IDENTITY, origin, "of " + alive.author());
    node.listener().unknownAuthor(alive.author(), origin.from(), now);
  }

  /**
   * Reports both timestamps, except for a forwarded duplicate. Such duplicates are the most
   * frequent rejection in a healthy network, and say nothing about their author's timestamps.
   */
  private void rejectStale(AliveMessage alive, Origin origin) {
    PeerTime known = table.newestTime(alive.author()).orElse(alive.time());
    String detail = alive.author().toString();
    if (!known.equals(alive.time()) || origin.from().equals(alive.author())) {
      detail += ": incarnation/sequence " + alive.time() + " is not after " + known;
    }
    reject(Rejection.STALE_ALIVE, origin, detail);
  }

  private void reject(Rejection reason, Origin origin, String detail) {
    rejections.add(reason, origin.from(), detail);
  }
}
