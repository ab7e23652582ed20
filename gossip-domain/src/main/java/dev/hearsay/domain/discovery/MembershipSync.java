// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content.MembershipRequest;
import dev.hearsay.domain.message.Content.MembershipResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.OpenRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The component that periodically asks other peers which members they know, and accepts their
 * responses (discovery §10.6). It asks a few random peers every {@code pullInterval}. In this way,
 * the node discovers members whose heartbeats did not reach it.
 *
 * <p>A response is accepted only once, only from the peer that was asked, and only with the
 * request's nonce. Requests expire after a while. When too many requests are outstanding, the
 * oldest are dropped first.
 */
final class MembershipSync {

  /**
   * The pull interval is divided by this number to get the delay between the discovery of a new
   * member and the extra round of requests that follows.
   */
  private static final int EARLY_ROUND_FRACTION = 8;

  private record Request(PkiId peer, long nonce) {}

  private final DiscoveryContext node;
  private final DiscoverySettings settings;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final MembershipFingerprints fingerprints;
  private final OpenRequests<Request> requests;
  private final BiConsumer<SignedMessage, Now> sendRequests = this::sendRequests;
  private boolean earlyRoundScheduled;

  MembershipSync(
      DiscoveryContext node,
      MembershipTable table,
      HeartbeatPublisher heartbeats,
      MembershipFingerprints fingerprints) {
    this.node = node;
    this.settings = node.settings();
    this.table = table;
    this.heartbeats = heartbeats;
    this.fingerprints = fingerprints;
    Duration lifetime = settings.reconnectInterval().plus(settings.responseTimeout());
    this.requests = new OpenRequests<>(lifetime, node.limits().maxQuestions());
  }

  // ---- Rounds ----

  /** Starts a regular round and schedules the next one. */
  void roundDue(Now now) {
    node.schedule(settings.pullInterval(), new DiscoveryTimer.SyncDue());
    beginRound(now);
  }

  /**
   * Schedules an early round when a member is newly marked alive, because that member's peers may
   * know additional members.
   */
  void onMemberAlive() {
    if (!earlyRoundScheduled) {
      earlyRoundScheduled = true;
      node.schedule(
          settings.pullInterval().dividedBy(EARLY_ROUND_FRACTION),
          new DiscoveryTimer.EarlySyncDue());
    }
  }

  void earlyRoundDue(Now now) {
    earlyRoundScheduled = false;
    beginRound(now);
  }

  /** Starts an extra round if other peers may know that a member is dead. */
  void askAboutOverdueMembers(Now now) {
    Duration timeout = settings.aliveExpirationTimeout();
    if (table.alive().stream().anyMatch(entry -> entry.mayBeOverdue(timeout, now))) {
      beginRound(now);
    }
  }

  private void beginRound(Now now) {
    if (table.alive().stream().anyMatch(this::mayAsk)) {
      heartbeats
          .recent(now)
          .ifPresentOrElse(
              recent -> sendRequests(recent, now), () -> heartbeats.requestNew(sendRequests, now));
    }
  }

  private void sendRequests(SignedMessage ownAlive, Now now) {
    Set<MemberEntry> aboutSilent = peersToAskAboutSilentMembers(now);
    Set<MemberEntry> peers =
        new LinkedHashSet<>(
            node.services()
                .randomness()
                .choose(table.alive(), settings.pullPeerNum(), this::mayAsk));
    peers.addAll(aboutSilent);
    for (MemberEntry peer : peers) {
      // A peer with a matching fingerprint omits the heartbeats of live members from its response.
      // This node needs those heartbeats as long as any member is silent, so it does not send a
      // fingerprint in that case.
      List<Bytes> known =
          aboutSilent.isEmpty() ? List.of(fingerprints.sharedWith(peer.org())) : List.of();
      send(peer.member().address(), ownAlive, known, now);
    }
  }

  /**
   * Returns the peers to query when some members have been silent for half the expiration timeout.
   * Two peers are chosen from each affected organization: the one heard from least recently, which
   * may be dead, and the one heard from most recently.
   *
   * <p>These queries are necessary because heartbeats from a small organization can reach other
   * organizations by only a few paths. This node may therefore miss several heartbeats in a row
   * even though nothing is wrong.
   */
  private Set<MemberEntry> peersToAskAboutSilentMembers(Now now) {
    Duration tolerated = settings.aliveExpirationTimeout().dividedBy(2);
    Set<MemberEntry> peers = new LinkedHashSet<>();
    if (table.silentFor(tolerated, now).isEmpty()) {
      return peers;
    }
    Map<OrgId, MemberEntry> longestSilent = new TreeMap<>();
    Map<OrgId, MemberEntry> heardLast = new HashMap<>();
    for (MemberEntry entry : table.alive()) {
      if (mayAsk(entry)) {
        longestSilent.merge(
            entry.org(), entry, (known, next) -> isHeardAfter(next, known) ? known : next);
        heardLast.merge(
            entry.org(), entry, (known, next) -> isHeardAfter(next, known) ? next : known);
      }
    }
    longestSilent.forEach((org, member) -> {
      if (now.hasPassed(tolerated, member.heardNanos())) {
        peers.add(member);
        peers.add(heardLast.getOrDefault(org, member));
      }
    });
    return peers;
  }

  private static boolean isHeardAfter(MemberEntry one, MemberEntry other) {
    return one.heardNanos() - other.heardNanos() > 0;
  }

  private boolean mayAsk(MemberEntry entry) {
    return node.mayConnect(entry.org(), entry.hasExternalEndpoint());
  }

  // ---- Requests and responses ----

  /**
   * Asks one peer for all the members it knows, and introduces this node to that peer.
   *
   * @param ownAlive one of this node's heartbeats
   * @return the nonce of the request
   */
  long request(PeerAddress peer, SignedMessage ownAlive, Now now) {
    return send(peer, ownAlive, List.of(), now);
  }

  private long send(PeerAddress peer, SignedMessage ownAlive, List<Bytes> known, Now now) {
    long nonce = nextNonce();
    requests.add(new Request(peer.peer(), nonce), now);
    MembershipRequest request = new MembershipRequest(ownAlive.envelope(), known);
    node.services().messenger().send(peer, GossipMessage.of(nonce, request), now);
    return nonce;
  }

  private long nextNonce() {
    long nonce = node.services().randomness().nextLong();
    return nonce == 0 ? 1 : nonce;
  }

  /**
   * Returns whether a response was requested and is within the size limit. Any other response is
   * counted as rejected.
   */
  boolean accept(MembershipResponse response, PkiId from, long nonce, Now now) {
    int elements = response.alive().size() + response.dead().size();
    if (elements > node.limits().maxResponseElements()) {
      node.rejections().add(Rejection.TOO_MANY_ELEMENTS, from, elements + " members in a response");
      return false;
    }
    if (!requests.accept(new Request(from, nonce), now)) {
      node.rejections().add(Rejection.UNSOLICITED, from, "membership response");
      return false;
    }
    return true;
  }

  /** Returns the number of requests that are waiting for a response, along with the limit. */
  ResourceUsage usage() {
    return new ResourceUsage(
        "pending membership requests", requests.size(), node.limits().maxQuestions());
  }
}
