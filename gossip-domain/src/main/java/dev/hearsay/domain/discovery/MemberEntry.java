// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Secret;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;
import java.time.Duration;

/**
 * A row in the {@link MembershipTable}: a member, as described by its newest heartbeat.
 *
 * @param member the view of the member that other packages see
 * @param time the timestamp of the member's newest heartbeat
 * @param heardNanos when that heartbeat arrived or, if later, when a large message from the member
 *     last made progress; on the monotonic clock
 * @param earliestNanos equal to {@code heardNanos}, unless the heartbeat comes from another peer's
 *     list. Its age is then unknown, and this is when the member had been heard before
 * @param relayed whether that heartbeat has already been forwarded to other peers
 * @param reported whether the member is known only from a peer's list of dead members, and has
 *     never been seen alive by this node
 */
record MemberEntry(
    NetworkMember member,
    OrgId org,
    PeerTime time,
    long heardNanos,
    long earliestNanos,
    boolean relayed,
    boolean reported) {

  /** The maximum length of an endpoint, which is enough for any host name plus a port. */
  static final int MAX_ENDPOINT_LENGTH = 300;

  /**
   * The information that a verified heartbeat provides about its author.
   *
   * @param internalEndpoint the endpoint from the secret, or {@link Endpoint#NONE} if there is no
   *     secret or its endpoint is not dialable
   * @param envelope the heartbeat's envelope. If the author belongs to another organization, any
   *     secret is removed, because a secret should never leave its author's organization
   */
  record Update(
      PkiId author,
      OrgId org,
      PeerTime time,
      Endpoint externalEndpoint,
      Endpoint internalEndpoint,
      Bytes metadata,
      Envelope envelope) {

    /**
     * Creates an update, copying the retained data out of the larger buffer in which the message
     * arrived.
     */
    static Update of(VerifiedMessage message, AliveMessage alive, OrgId ownOrg) {
      boolean isOwnOrg = message.author().org().equals(ownOrg);
      Envelope envelope = message.envelope().compact();
      return new Update(
          alive.author(),
          message.author().org(),
          alive.time(),
          alive.membership().externalEndpoint(),
          isOwnOrg ? internalEndpointIn(message) : Endpoint.NONE,
          alive.membership().metadata().compact(),
          isOwnOrg ? envelope : envelope.withoutSecret());
    }

    private static Endpoint internalEndpointIn(VerifiedMessage message) {
      return message
          .secret()
          .map(Secret::internalEndpoint)
          .filter(endpoint -> endpoint.text().length() <= MAX_ENDPOINT_LENGTH)
          .filter(Endpoint::isDialable)
          .orElse(Endpoint.NONE);
    }

    private NetworkMember member(Endpoint knownInternalEndpoint) {
      Endpoint internal = internalEndpoint.isNone() ? knownInternalEndpoint : internalEndpoint;
      return new NetworkMember(author, externalEndpoint, internal, metadata, envelope);
    }
  }

  /**
   * Creates an entry for a previously unknown member.
   *
   * @param reported whether a peer reported the member as dead
   */
  static MemberEntry of(Update update, long nowNanos, boolean reported) {
    return new MemberEntry(
        update.member(Endpoint.NONE),
        update.org(),
        update.time(),
        nowNanos,
        nowNanos,
        false,
        reported);
  }

  /**
   * Returns a copy of this entry that reflects a newer heartbeat. If that heartbeat has no secret,
   * the known internal endpoint is kept.
   */
  MemberEntry updatedBy(Update newer, long earliestNanos, long nowNanos) {
    return new MemberEntry(
        newer.member(member.internalEndpoint()),
        org,
        newer.time(),
        nowNanos,
        earliestNanos,
        false,
        false);
  }

  /**
   * Returns a copy of this entry with the missing secret filled in. The secret is taken from
   * another copy of the member's newest heartbeat. This does not count as hearing from the member
   * again.
   */
  MemberEntry withSecretFrom(Update copy) {
    return new MemberEntry(
        copy.member(member.internalEndpoint()),
        org,
        time,
        heardNanos,
        earliestNanos,
        relayed,
        reported);
  }

  /** Returns whether the newest heartbeat is of unknown age, and may be older than the timeout. */
  boolean mayBeOverdue(Duration timeout, Now now) {
    return earliestNanos != heardNanos && now.hasPassed(timeout, earliestNanos);
  }

  /** Returns this entry with a later sign of life. */
  MemberEntry heardAt(long nanos) {
    return new MemberEntry(member, org, time, nanos, nanos, relayed, reported);
  }

  /** Returns this entry with its newest heartbeat marked as forwarded. */
  MemberEntry afterRelay() {
    return new MemberEntry(member, org, time, heardNanos, earliestNanos, true, reported);
  }

  PkiId pkiId() {
    return member.pkiId();
  }

  /** Returns whether this member's newest heartbeat has a higher incarnation than {@code other}. */
  boolean hasHigherIncarnationThan(Update other) {
    return Long.compareUnsigned(time.incarnation(), other.time().incarnation()) > 0;
  }

  /** Returns the newest heartbeat. */
  Envelope envelope() {
    return member.envelope();
  }

  boolean hasSecret() {
    return envelope().secret().isPresent();
  }

  /**
   * Returns whether the member has an external endpoint, which allows peers in other organizations
   * to learn about it.
   */
  boolean hasExternalEndpoint() {
    return !member.externalEndpoint().isNone();
  }

  /** Returns whether this member and {@code other} claim the same endpoint. */
  boolean sharesEndpointWith(MemberEntry other) {
    return isSame(member.externalEndpoint(), other.member.externalEndpoint())
        || isSame(member.internalEndpoint(), other.member.internalEndpoint());
  }

  private static boolean isSame(Endpoint one, Endpoint other) {
    return !one.isNone() && one.equals(other);
  }
}
