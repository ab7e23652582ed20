// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.peer.delivery.Stall;
import dev.hearsay.domain.time.Now;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.channel.ChannelSnapshot;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.participation.ChannelParticipation;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.ReadinessMonitor;
import dev.hearsay.peer.startup.StallDetector;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The use case that a peer repeats every second: it joins the channels whose blocks have appeared,
 * finds those that make no progress, and decides whether the node is ready.
 */
public final class SuperviseChannels {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final ChannelManager channels;
  private final ChannelParticipation participation;
  private final Leadership leadership;
  private final Health health;

  /** The channels that {@link #reportUnusedOrderers} has reported. */
  private final Set<ChannelId> withUnusedOrderers = ConcurrentHashMap.newKeySet();

  /** The observers that each check updates, and the recipient of the stalls that it finds. */
  public record Health(
      StallDetector stalls,
      ReadinessMonitor readiness,
      Supplier<Now> clock,
      Consumer<List<Stall>> onStalls) {}

  /** Creates the use case for the channels that all of a peer's nodes share. */
  public SuperviseChannels(
      ChannelManager channels,
      ChannelParticipation participation,
      Leadership leadership,
      Health health) {
    this.channels = channels;
    this.participation = participation;
    this.leadership = leadership;
    this.health = health;
  }

  /** Checks all channels once. Calls must not be concurrent. */
  public void check(FullNode node) {
    List<String> unusable = participation.joinAvailable(node);
    reportUnusedOrderers();
    List<ChannelLifecycle> all = channels.all();
    NodeView view = node.service().view();
    health.stalls().observe(unusable, all, view, health.clock().get());
    List<Stall> stalls = health.stalls().stalls();
    health.readiness().observe(all, stalls, view, health.clock().get());
    health.onStalls().accept(stalls);
  }

  /** Tells the operator if newly joined channels have orderers that the node never contacts. */
  void reportUnusedOrderers() {
    List<ChannelId> ordered =
        channels.all().stream()
            .map(ChannelLifecycle::snapshot)
            .filter(ChannelSnapshot::hasOrderers)
            .map(ChannelSnapshot::channel)
            .filter(withUnusedOrderers::add)
            .toList();
    if (leadership == Leadership.NONE && !ordered.isEmpty()) {
      LOG.info(
          "the blocks of {} come from other peers only: to fetch them from the orderers as well,"
              + " set peer.gossip.orgLeader or peer.gossip.useLeaderElection to true",
          ordered);
    }
  }
}
