// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.ReceivedMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The membership of the network as one node sees it: which nodes are alive, and which are dead.
 *
 * <p>It sends and receives heartbeats, asks other nodes for the members that they know, and
 * connects to bootstrap and anchor peers. It knows organizations, since they decide who may learn
 * of whom, but no channels.
 *
 * <p>Owned by the node loop, which brings every message, result and timer. All tables are limited
 * by {@link DiscoveryLimits}. Nodes do not agree on who is alive: each may be some heartbeats
 * behind others.
 */
@InternalApi
public final class Discovery implements MembershipView {

  private enum Phase {
    NEW,
    RUNNING,
    STOPPED
  }

  private final DiscoveryNode node;
  private final MemberLifecycle lifecycle;
  private final MembershipTable table;
  private final HeartbeatPublisher own;
  private final OtherIncarnation other;
  private final MembershipSync sync;
  private final AliveHandler aliveHandler;
  private final SeedConnector seeds;
  private final Reconnector reconnector;
  private Phase phase = Phase.NEW;

  /**
   * A node that knows no other. Nothing happens before {@link #start}.
   *
   * @param created the wall clock becomes the incarnation, which should be greater than at every
   *     earlier start of this identity; if it is not, the node continues above the earlier one as
   *     soon as a peer shows it
   * @throws IllegalArgumentException if the metadata is longer than the limit
   */
  public Discovery(DiscoveryNode node, Now created) {
    requireShort(node.self().metadata(), node.limits());
    this.node = node;
    lifecycle = new MemberLifecycle(node);
    table = lifecycle.table();
    own = new HeartbeatPublisher(node, table, created);
    MembershipFingerprints fingerprints = new MembershipFingerprints(node, table);
    sync = new MembershipSync(node, table, own, fingerprints);
    MembershipResponder responder = new MembershipResponder(node, table, own, fingerprints);
    other = new OtherIncarnation(node, own);
    aliveHandler = new AliveHandler(node, lifecycle, own, other, sync, responder);
    seeds = new SeedConnector(node, table, own, sync);
    reconnector = new Reconnector(node, table, own, sync);
  }

  // ---- start and stop ----

  /**
   * Begins to take part in the network.
   *
   * @throws IllegalStateException if it was started before: another start needs another incarnation
   */
  public void start(Now now) {
    if (phase != Phase.NEW) {
      throw new IllegalStateException("discovery is started once; create another for a new start");
    }
    phase = Phase.RUNNING;
    if (node.self().externalEndpoint().isNone()) {
      node.services().metrics().on(new GossipEvent.InvisibleAbroad());
    }
    own.start();
    sync.roundDue(now);
    reconnector.roundDue(now);
    scheduleExpirationCheck();
    scheduleSweep();
  }

  /** Leaves the network without a message. Everything that comes afterwards is ignored. */
  public void stop(Now now) {
    phase = Phase.STOPPED;
  }

  private boolean isRunning() {
    return phase == Phase.RUNNING;
  }

  /**
   * Connects to a bootstrap or anchor peer, and keeps trying. Without effect while that endpoint is
   * being connected to, or its peer is alive. Members at this endpoint are never forgotten.
   *
   * @throws IllegalStateException before {@link #start}
   */
  public void connect(Seed seed, Now now) {
    if (phase == Phase.NEW) {
      throw new IllegalStateException("start discovery before connecting to " + seed.endpoint());
    }
    if (isRunning()) {
      seeds.connect(seed, now);
    }
  }

  /**
   * Changes the metadata of the next alive messages; nothing is sent at once.
   *
   * @throws IllegalArgumentException if it is longer than the limit
   */
  public void updateMetadata(Bytes metadata, Now now) {
    requireShort(metadata, node.limits());
    own.updateMetadata(metadata);
  }

  private static void requireShort(Bytes metadata, DiscoveryLimits limits) {
    if (metadata.length() > limits.maxMetadataBytes()) {
      throw new IllegalArgumentException(
          "metadata of %s bytes; maxMetadataBytes is %s"
              .formatted(metadata.length(), limits.maxMetadataBytes()));
    }
  }

  // ---- messages ----

  /**
   * Handles an alive message, a membership request or a membership response.
   *
   * @throws IllegalArgumentException for any other content
   */
  public void receive(ReceivedMessage message, Now now) {
    if (!isRunning()) {
      return;
    }
    PkiId from = message.from().peer().pkiId();
    long nonce = message.signed().message().nonce();
    switch (message.content()) {
      case Content.AliveMessage alive -> aliveHandler.receive(message.signed(), alive, from, now);
      case Content.MembershipRequest request ->
          aliveHandler.receive(request, message.from(), nonce, now);
      case Content.MembershipResponse response -> {
        if (sync.accept(response, from, nonce, now)) {
          seeds.answered(from, nonce);
          aliveHandler.receive(response, from, now);
        }
      }
      default ->
          throw new IllegalArgumentException("not for discovery: " + message.content().getClass());
    }
  }

  // ---- timers ----

  /** Handles a timer of this package. */
  public void timer(DiscoveryTimer timer, Now now) {
    if (!isRunning()) {
      return;
    }
    switch (timer) {
      case DiscoveryTimer.HeartbeatDue due -> own.heartbeatDue(now);
      case DiscoveryTimer.EarlyHeartbeatDue due -> own.earlyHeartbeatDue(now);
      case DiscoveryTimer.SyncDue due -> sync.roundDue(now);
      case DiscoveryTimer.EarlySyncDue due -> sync.earlyRoundDue(now);
      case DiscoveryTimer.ReconnectDue due -> reconnector.roundDue(now);
      case DiscoveryTimer.SeedRetryDue due -> seeds.retryDue(due, now);
      case DiscoveryTimer.SeedAnswerDue due -> seeds.answerDue(due);
      case DiscoveryTimer.ExpirationCheckDue due -> {
        scheduleExpirationCheck();
        lifecycle.expireSilentMembers(now);
      }
      case DiscoveryTimer.SweepDue due -> {
        scheduleSweep();
        lifecycle.forgetExpiredMembers(now);
      }
    }
  }

  private void scheduleExpirationCheck() {
    node.services()
        .timers()
        .schedule(
            node.settings().expirationCheckInterval(), new DiscoveryTimer.ExpirationCheckDue());
  }

  private void scheduleSweep() {
    node.services()
        .timers()
        .schedule(node.settings().sweepInterval(), new DiscoveryTimer.SweepDue());
  }

  // ---- connections ----

  /** A peer cannot be reached: it is dead until a newer alive message arrives. */
  public void presumedDead(PkiId peer, Now now) {
    if (isRunning()) {
      lifecycle.markUnreachable(peer, now);
    }
  }

  /**
   * The identity of a peer was replaced or removed, so it is forgotten. If it was a seed, the node
   * connects to its endpoint again, where another one may serve now.
   */
  public void purge(PkiId peer, Now now) {
    if (isRunning()) {
      Optional<NetworkMember> member = table.find(peer).map(MemberEntry::member);
      lifecycle.purge(peer, now);
      member.ifPresent(purged -> seeds.onMemberPurged(purged, now));
    }
  }

  /** The result of a probe: whether anybody serves at the endpoint. */
  public void probed(Endpoint endpoint, boolean answered, Now now) {
    if (isRunning()) {
      reconnector.probed(endpoint, answered, now);
    }
  }

  /** A handshake found out who serves at an endpoint. */
  public void identified(Endpoint endpoint, ValidatedIdentity identity, Now now) {
    if (isRunning()) {
      seeds.identified(endpoint, identity, now);
    }
  }

  /** A handshake found nobody at an endpoint, or nobody with a valid identity. */
  public void identifyFailed(Endpoint endpoint, Rejection reason, String detail, Now now) {
    if (isRunning()) {
      seeds.identifyFailed(endpoint, reason, detail);
    }
  }

  // ---- queries ----

  /**
   * The living members in the order of their PKI-IDs, without this node; empty after {@link #stop}.
   */
  @Override
  public List<NetworkMember> alive() {
    return isRunning() ? table.aliveMembers() : List.of();
  }

  @Override
  public List<NetworkMember> roster() {
    return isRunning() ? table.roster() : List.of();
  }

  /** The dead members in the order of their PKI-IDs; empty after {@link #stop}. */
  public List<NetworkMember> dead() {
    return isRunning() ? table.deadMembers() : List.of();
  }

  /** A member, alive or dead, or this node itself. */
  @Override
  public Optional<NetworkMember> lookup(PkiId peer) {
    return node.isSelf(peer) ? Optional.of(self()) : table.find(peer).map(MemberEntry::member);
  }

  @Override
  public long version() {
    return table.rosterVersion();
  }

  @Override
  public boolean isSelfOutdated() {
    return other.isGreater();
  }

  /** Whether another node is alive, as far as this one knows. */
  public boolean isAlive(PkiId peer) {
    return isRunning() && table.isAlive(peer);
  }

  /** This node as a member, with the last alive message that was signed. */
  public NetworkMember self() {
    return own.member();
  }

  /** How full the tables are. */
  public List<ResourceUsage> fills(Now now) {
    List<ResourceUsage> fills = new ArrayList<>(lifecycle.fills(now));
    fills.add(sync.fill());
    return fills;
  }
}
