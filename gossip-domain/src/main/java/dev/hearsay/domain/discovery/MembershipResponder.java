// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.RateLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The component that responds to membership requests. Each response lists the members that the
 * requester is allowed to know about.
 *
 * <p>Responses are rate-limited per peer. The member lists depend only on the requester's
 * organization, so they are cached until the membership table changes.
 */
final class MembershipResponder {

  /**
   * The rate limit for responses to one peer. A peer normally sends one request per pull interval,
   * and slightly more right after it starts.
   */
  private static final int ANSWERS_PER_PULL_INTERVAL = 4;

  private static final int BURST = 4;

  private record Lists(List<Envelope> alive, List<Envelope> dead) {}

  private final DiscoveryContext node;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final MembershipFingerprints fingerprints;
  private final RateLimiter<PkiId> rateLimiter;
  private final Map<OrgId, Lists> lists = new HashMap<>();
  private long listsVersion;

  MembershipResponder(
      DiscoveryContext node,
      MembershipTable table,
      HeartbeatPublisher heartbeats,
      MembershipFingerprints fingerprints) {
    this.node = node;
    this.table = table;
    this.heartbeats = heartbeats;
    this.fingerprints = fingerprints;
    Duration interval = node.settings().pullInterval().dividedBy(ANSWERS_PER_PULL_INTERVAL);
    this.rateLimiter = RateLimiter.every(interval, BURST, node.limits().maxMembersPerOrg());
  }

  /**
   * Responds to a peer, or disconnects the peer if it is not allowed to learn about this node.
   *
   * <p>If this node already considered the peer alive before the request, the response can reuse
   * one of this node's recent heartbeats. Otherwise, the response contains a freshly signed
   * heartbeat, because the peer may have declared this node dead, and only a newer heartbeat can
   * reverse that decision.
   *
   * <p>The response also contains the newest heartbeat that this node has from the requester, even
   * if the requester has been removed from the membership table. If the requester's clock was set
   * back, this heartbeat shows the requester why its heartbeats are being rejected: one of its
   * earlier runs had a higher incarnation.
   *
   * @param external the external endpoint that the requester claims
   * @param knownMembers the fingerprint in the request; empty if there was none
   * @param wasAlive whether this node considered the requester alive before the request
   */
  void answer(
      ValidatedIdentity requester,
      Endpoint external,
      long nonce,
      Bytes knownMembers,
      boolean wasAlive,
      Now now) {
    OrgId org = requester.org();
    if (!node.mayConnect(org, !external.isNone())) {
      reject(requester, Rejection.NOT_DISCLOSABLE);
      node.services()
          .messenger()
          .disconnect(requester.pkiId(), "membership is not disclosed to " + org, now);
      return;
    }
    if (!rateLimiter.tryTake(requester.pkiId(), now)) {
      reject(requester, Rejection.OVERLOADED);
      return;
    }
    Endpoint endpoint =
        table
            .find(requester.pkiId())
            .map(entry -> entry.member().preferredEndpoint())
            .orElse(external);
    PeerAddress address = new PeerAddress(requester.pkiId(), endpoint);
    BiConsumer<SignedMessage, Now> send =
        (ownAlive, later) -> send(address, org, nonce, knownMembers, ownAlive, later);
    Optional<SignedMessage> recent = wasAlive ? heartbeats.recent(now) : Optional.empty();
    if (recent.isPresent()) {
      send.accept(recent.get(), now);
    } else if (!heartbeats.tryRequestNew(send, now)) {
      reject(requester, Rejection.OVERLOADED);
    }
  }

  private void reject(ValidatedIdentity requester, Rejection reason) {
    node.rejections().add(reason, requester.pkiId(), "membership request of " + requester.org());
  }

  private void send(
      PeerAddress requester,
      OrgId org,
      long nonce,
      Bytes knownMembers,
      SignedMessage ownAlive,
      Now now) {
    Lists disclosed = listsFor(org, knownMembers);
    List<Envelope> alive = new ArrayList<>(disclosed.alive());
    alive.add(ownAlive.envelope());
    List<Envelope> dead = new ArrayList<>(disclosed.dead());
    table.tombstoneHeartbeat(requester.peer()).ifPresent(dead::add);
    MembershipResponse response = new MembershipResponse(alive, dead);
    node.services().messenger().send(requester, GossipMessage.of(nonce, response), now);
  }

  /**
   * Returns the member lists for a response. A peer with a matching fingerprint already knows all
   * live members, so it receives only the dead ones.
   */
  private Lists listsFor(OrgId remote, Bytes knownMembers) {
    return knownMembers.equals(fingerprints.sharedWith(remote))
        ? new Lists(List.of(), disclose(remote, table.dead(), new Budget(node.limits())))
        : allFor(remote);
  }

  private Lists allFor(OrgId remote) {
    if (listsVersion != table.version()) {
      lists.clear();
      listsVersion = table.version();
    }
    return lists.computeIfAbsent(remote, this::disclose);
  }

  private Lists disclose(OrgId remote) {
    Budget budget = new Budget(node.limits());
    List<Envelope> alive = disclose(remote, table.alive(), budget);
    return new Lists(alive, disclose(remote, table.dead(), budget));
  }

  private List<Envelope> disclose(OrgId remote, Collection<MemberEntry> entries, Budget budget) {
    return entries.stream()
        .filter(
            entry -> node.policy().mayListMember(remote, entry.org(), entry.hasExternalEndpoint()))
        .map(MemberEntry::envelope)
        .takeWhile(budget::spend)
        .toList();
  }

  /** The number of elements and bytes that can still be added to a response. */
  private static final class Budget {
    private int elements;
    private long bytes;

    /** Creates a budget, reserving one element for this node's own heartbeat. */
    Budget(DiscoveryLimits limits) {
      this.elements = limits.maxResponseElements() - 1;
      this.bytes = limits.maxResponseBytes();
    }

    boolean spend(Envelope envelope) {
      elements--;
      bytes -= envelope.weight();
      return elements >= 0 && bytes >= 0;
    }
  }
}
