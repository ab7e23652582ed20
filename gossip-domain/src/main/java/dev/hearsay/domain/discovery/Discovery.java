// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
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
 * One node's view of the network's membership: which peers are alive and which are dead (discovery
 * §1).
 *
 * <p>Discovery sends and receives heartbeats, asks peers for the members they know, and connects to
 * bootstrap and anchor peers. It knows nothing about channels. It does know about organizations,
 * because they determine which peers may learn about each other.
 *
 * <p>Confined to the node loop, which delivers every message, result and timer. All tables are
 * bounded by {@link DiscoveryLimits}. Nodes do not run a consensus protocol to decide who is alive,
 * and any node's view may be a few heartbeats behind those of the others.
 */
@InternalApi
public final class Discovery implements MembershipView {

  private enum Phase {
    NEW,
    RUNNING,
    STOPPED
  }

  private final DiscoveryContext node;
  private final MemberLifecycle lifecycle;
  private final MembershipTable table;
  private final HeartbeatPublisher heartbeats;
  private final OtherIncarnation other;
  private final MembershipSync sync;
  private final AliveHandler aliveHandler;
  private final SeedConnector seeds;
  private final Reconnector reconnector;
  private Phase phase = Phase.NEW;

  /**
   * Creates an instance that does not know any peers yet. Nothing happens until {@link #start} is
   * called.
   *
   * @param created the creation time, whose wall-clock value becomes the incarnation number. This
   *     number should be higher than in any earlier run with this identity. If it is not, the node
   *     raises its incarnation number as soon as a peer reports the higher number from the earlier
   *     run
   * @throws IllegalArgumentException if the metadata exceeds the size limit
   */
  public Discovery(DiscoveryContext node, Now created) {
    requireMetadataWithinLimit(node.self().metadata(), node.limits());
    this.node = node;
    lifecycle = new MemberLifecycle(node);
    table = lifecycle.table();
    heartbeats = new HeartbeatPublisher(node, table, created);
    MembershipFingerprints fingerprints = new MembershipFingerprints(node, table);
    sync = new MembershipSync(node, table, heartbeats, fingerprints);
    MembershipResponder responder = new MembershipResponder(node, table, heartbeats, fingerprints);
    other = new OtherIncarnation(node, heartbeats);
    seeds = new SeedConnector(node, table, heartbeats, sync);
    reconnector = new Reconnector(node, table, heartbeats, sync, seeds::isSeed);
    aliveHandler =
        new AliveHandler(node, lifecycle, heartbeats, other, sync, responder, reconnector);
  }

  // ---- Start and stop ----

  /**
   * Starts participating in the network.
   *
   * @throws IllegalStateException if this instance was already started, because a restart needs a
   *     new incarnation
   */
  public void start(Now now) {
    if (phase != Phase.NEW) {
      throw new IllegalStateException(
          "discovery can be started only once; create a new instance to restart it");
    }
    phase = Phase.RUNNING;
    if (node.self().externalEndpoint().isNone()) {
      node.emit(new GossipEvent.HiddenFromOtherOrgs());
    }
    heartbeats.start();
    sync.roundDue(now);
    reconnector.roundDue(now);
    scheduleExpirationCheck();
    scheduleSweep();
  }

  /** Leaves the network without notifying any peer. All later inputs are ignored. */
  public void stop(Now now) {
    phase = Phase.STOPPED;
  }

  private boolean isRunning() {
    return phase == Phase.RUNNING;
  }

  /**
   * Connects to a seed (a bootstrap or anchor peer), retrying until the connection succeeds. Has no
   * effect if an attempt to reach the seed's endpoint is in progress or the peer at that endpoint
   * is alive. Members at that endpoint never expire from the membership table.
   *
   * @throws IllegalStateException if called before {@link #start}
   */
  public void connect(Seed seed, Now now) {
    if (phase == Phase.NEW) {
      throw new IllegalStateException("start discovery before connecting to " + seed.endpoint());
    }
    if (isRunning()) {
      seeds.add(seed, now);
    }
  }

  /**
   * Replaces the anchor peers of a channel, and connects to them as {@link #connect} does. The node
   * stops calling an endpoint that is no longer listed, unless the endpoint is also an anchor peer
   * of another channel or was passed to {@link #connect}.
   *
   * @param anchors the anchor peers; empty if this node has left the channel
   */
  public void replaceAnchors(ChannelId channel, List<Seed.Anchor> anchors, Now now) {
    if (isRunning()) {
      seeds.replaceAnchors(channel, anchors, now);
    }
  }

  /**
   * Introduces this node to a peer without making that peer a seed. Failures are not reported. The
   * node gives up after a few minutes, unless it is alone.
   */
  public void contact(Seed peer, Now now) {
    if (isRunning()) {
      seeds.connect(peer, now);
    }
  }

  /**
   * Sets the metadata for subsequent heartbeats. An isolated change also causes extra heartbeats.
   *
   * @throws IllegalArgumentException if the metadata exceeds the size limit
   */
  public void updateMetadata(Bytes metadata, Now now) {
    requireMetadataWithinLimit(metadata, node.limits());
    heartbeats.updateMetadata(metadata, now);
  }

  /** Sets a feature bit in the nonce of all subsequent heartbeats. */
  public void advertise(long feature) {
    heartbeats.advertise(feature);
  }

  /** Like {@link #advertise}, and tells the members without waiting for the next heartbeat. */
  public void advertiseSoon(long feature) {
    heartbeats.advertiseSoon(feature);
  }

  private static void requireMetadataWithinLimit(Bytes metadata, DiscoveryLimits limits) {
    if (metadata.length() > limits.maxMetadataBytes()) {
      throw new IllegalArgumentException(
          "metadata of %s bytes; maxMetadataBytes is %s"
              .formatted(metadata.length(), limits.maxMetadataBytes()));
    }
  }

  // ---- Messages ----

  /**
   * Handles a heartbeat, a membership request or a membership response.
   *
   * @throws IllegalArgumentException if the message has any other content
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

  // ---- Timers ----

  /** Handles a discovery timer that has fired. */
  public void timer(DiscoveryTimer timer, Now now) {
    if (!isRunning()) {
      return;
    }
    switch (timer) {
      case DiscoveryTimer.HeartbeatDue due -> heartbeats.heartbeatDue(now);
      case DiscoveryTimer.EarlyHeartbeatDue due -> heartbeats.earlyHeartbeatDue(now);
      case DiscoveryTimer.SyncDue due -> sync.roundDue(now);
      case DiscoveryTimer.EarlySyncDue due -> sync.earlyRoundDue(now);
      case DiscoveryTimer.ReconnectDue due -> {
        reconnector.roundDue(now);
        seeds.lookUpNames();
      }
      case DiscoveryTimer.SeedProbeDue due -> reconnector.seedProbeDue(due, now);
      case DiscoveryTimer.SeedRetryDue due -> seeds.retryDue(due, now);
      case DiscoveryTimer.SeedAnswerDue due -> seeds.answerDue(due);
      case DiscoveryTimer.ExpirationCheckDue due -> {
        scheduleExpirationCheck();
        lifecycle.expireSilentMembers(now).forEach(reconnector::onDeclaredDead);
        sync.askAboutOverdueMembers(now);
      }
      case DiscoveryTimer.SweepDue due -> {
        scheduleSweep();
        lifecycle.forgetExpiredMembers(now);
        seeds.reconnectForgotten(now);
        if (table.isAlone()) {
          seeds.lookUpNames();
        }
      }
    }
  }

  private void scheduleExpirationCheck() {
    node.schedule(
        node.settings().expirationCheckInterval(), new DiscoveryTimer.ExpirationCheckDue());
  }

  private void scheduleSweep() {
    node.schedule(node.settings().sweepInterval(), new DiscoveryTimer.SweepDue());
  }

  // ---- Connections ----

  /** Declares an unreachable peer dead. The peer stays dead until a newer heartbeat arrives. */
  public void presumedDead(PkiId peer, Now now) {
    if (isRunning()) {
      lifecycle.markUnreachable(peer, now).ifPresent(reconnector::onDeclaredDead);
    }
  }

  /**
   * Removes a peer whose identity was replaced or removed. If the peer was a seed, the node
   * reconnects to the seed's endpoint, where a different peer may now be listening.
   */
  public void purge(PkiId peer, Now now) {
    if (isRunning()) {
      Optional<NetworkMember> member = table.find(peer).map(MemberEntry::member);
      lifecycle.purge(peer, now);
      member.ifPresent(purged -> seeds.onMemberPurged(purged, now));
    }
  }

  /** Handles the result of a probe, which tells whether any peer is listening at the endpoint. */
  public void probed(Endpoint endpoint, boolean answered, Now now) {
    if (isRunning()) {
      reconnector.probed(endpoint, answered, now);
    }
  }

  /** Handles a handshake that identified the peer listening at an endpoint. */
  public void identified(Endpoint endpoint, ValidatedIdentity identity, Now now) {
    if (isRunning()) {
      seeds.identified(endpoint, identity, now);
    }
  }

  /**
   * Handles a failed attempt to identify the peer at an endpoint. Either no peer answered, or the
   * peer did not have a valid identity.
   */
  public void identifyFailed(Endpoint endpoint, Rejection reason, String detail, Now now) {
    if (isRunning()) {
      seeds.identifyFailed(endpoint, reason, detail);
    }
  }

  /** Handles the addresses of a seed's name. The list is empty if they are unknown. */
  public void resolved(Endpoint name, List<String> addresses, Now now) {
    if (isRunning()) {
      seeds.resolved(name, addresses, now);
    }
  }

  // ---- Queries ----

  /**
   * Returns the live members in PKI-ID order, excluding this node. The list is empty after {@link
   * #stop}.
   */
  @Override
  public List<NetworkMember> alive() {
    return isRunning() ? table.aliveMembers() : List.of();
  }

  @Override
  public List<NetworkMember> roster() {
    return isRunning() ? table.roster() : List.of();
  }

  /** Returns the dead members in PKI-ID order. The list is empty after {@link #stop}. */
  public List<NetworkMember> dead() {
    return isRunning() ? table.deadMembers() : List.of();
  }

  /** Looks up a member, which may be alive, dead or this node itself. */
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

  /** Returns whether this node considers a peer alive. */
  public boolean isAlive(PkiId peer) {
    return isRunning() && table.isAlive(peer);
  }

  /** Returns this node as a member, with its most recently signed heartbeat. */
  public NetworkMember self() {
    return heartbeats.member();
  }

  /** Returns the current usage of each bounded table. */
  public List<ResourceUsage> usages(Now now) {
    List<ResourceUsage> usages = new ArrayList<>(lifecycle.usages(now));
    usages.add(sync.usage());
    return usages;
  }
}
