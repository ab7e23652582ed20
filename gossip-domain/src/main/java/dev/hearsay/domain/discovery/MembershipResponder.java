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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The component that responds to membership requests (discovery §5.3 and §7). Each response lists
 * the members that the requester is allowed to know about.
 *
 * <p>Responses are rate-limited per peer. The list of live members depends only on the requester's
 * organization, so it is cached until the membership table changes.
 */
final class MembershipResponder {

  /**
   * The rate limit for responses to one peer. A peer normally sends one request per pull interval,
   * and slightly more right after it starts.
   */
  private static final int ANSWERS_PER_PULL_INTERVAL = 4;

  private static final int BURST = 4;

  private final DiscoveryContext node;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final MembershipFingerprints fingerprints;
  private final RateLimiter<PkiId> rateLimiter;
  private final Map<OrgId, List<Envelope>> lists = new HashMap<>();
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
      node.rejections()
          .add(
              Rejection.OVERLOADED,
              requester.pkiId(),
              "too many membership requests at once; this is harmless after a pause, but if it"
                  + " continues, check the peer's pullInterval");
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
    Budget budget = new Budget(node.limits());
    List<Envelope> alive = budget.take(aliveFor(org, knownMembers));
    alive.add(ownAlive.envelope());
    List<Envelope> dead = budget.take(disclose(org, deadFor(requester.peer(), now)));
    table.tombstoneHeartbeat(requester.peer()).ifPresent(dead::add);
    MembershipResponse response = new MembershipResponse(alive, dead);
    node.services().messenger().send(requester, GossipMessage.of(nonce, response), now);
  }

  /** Returns the live members, unless a matching fingerprint shows that the peer knows them all. */
  private List<Envelope> aliveFor(OrgId remote, Bytes knownMembers) {
    if (knownMembers.equals(fingerprints.sharedWith(remote))) {
      return List.of();
    }
    if (listsVersion != table.version()) {
      lists.clear();
      listsVersion = table.version();
    }
    return lists.computeIfAbsent(remote, org -> disclose(org, table.alive()));
  }

  /**
   * Returns the dead members that the requester would forget in time; see {@link MemberLifecycle}.
   */
  private List<MemberEntry> deadFor(PkiId requester, Now now) {
    Duration recent = node.settings().memoryOfSilent().dividedBy(2);
    return table.dead().stream()
        .filter(entry ->
            entry.pkiId().equals(requester)
                || (!entry.reported() && !now.hasPassed(recent, entry.heardNanos())))
        .toList();
  }

  private List<Envelope> disclose(OrgId remote, List<MemberEntry> entries) {
    return entries.stream()
        .filter(
            entry -> node.policy().mayListMember(remote, entry.org(), entry.hasExternalEndpoint()))
        .map(MemberEntry::envelope)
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

    List<Envelope> take(List<Envelope> envelopes) {
      return new ArrayList<>(envelopes.stream().takeWhile(this::spend).toList());
    }

    private boolean spend(Envelope envelope) {
      elements--;
      bytes -= envelope.weight();
      return elements >= 0 && bytes >= 0;
    }
  }
}
