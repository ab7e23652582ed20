// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The state that a network must reach within {@link #bound} after the last fault. Each node must
 * see exactly the running nodes that it is entitled to see, have every recoverable block, and know
 * the other nodes' ledger heights.
 */
@InternalApi
public final class Liveness {

  private final Simulation simulation;
  private final ExpectedState expected;
  private final RecoverableBlocks blocks;

  /** Creates a check that compares a simulation's nodes with the expected state. */
  public Liveness(Simulation simulation, ExpectedState expected, RecoverableBlocks blocks) {
    this.simulation = simulation;
    this.expected = expected;
    this.blocks = blocks;
  }

  /**
   * Returns how long recovery may take after the last fault. This period includes one expiration
   * timeout for nodes to detect missing members and two reconnect intervals for the nodes to
   * rediscover each other. To let the nodes catch up, it also includes four rounds of each kind of
   * pull: membership, StateInfo and block.
   */
  public static Duration bound(NodeSettings settings) {
    DiscoverySettings discovery = settings.discovery();
    return discovery
        .aliveExpirationTimeout()
        .plus(discovery.reconnectInterval().multipliedBy(2))
        .plus(discovery.pullInterval().multipliedBy(4))
        .plus(settings.channels().requestStateInfoInterval().multipliedBy(4))
        .plus(settings.channels().blocks().pull().pullInterval().multipliedBy(4));
  }

  /**
   * A goal that has not been reached yet.
   *
   * @param rule the goal
   * @param node the name of the node that has not reached it
   * @param detail the node's current state
   */
  public record Gap(String rule, String node, String detail) {}

  /** Returns all goals that are currently unmet. */
  public List<Gap> gaps() {
    return search().toList();
  }

  /**
   * Returns whether all goals are currently met. The search stops at the first gap, because there
   * can be one for every pair of nodes.
   */
  public boolean isReached() {
    return search().findFirst().isEmpty();
  }

  private Stream<Gap> search() {
    Map<PkiId, SimulatedNode> running = new LinkedHashMap<>();
    List<Gap> stopped = new ArrayList<>();
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isRunning()) {
        running.put(node.pkiId(), node);
      } else {
        stopped.add(new Gap("every node runs again", node.name(), "is not running"));
      }
    }
    return Stream.concat(
        stopped.stream(),
        running.values().stream().flatMap(node -> gapsOf(node, running).stream()));
  }

  private List<Gap> gapsOf(SimulatedNode node, Map<PkiId, SimulatedNode> running) {
    List<Gap> gaps = new ArrayList<>();
    missingMembers(node, running).ifPresent(gaps::add);
    for (ChannelId channel : expected.channels()) {
      if (participates(channel, node)) {
        gaps.addAll(gapsIn(channel, node, running));
      }
    }
    return gaps;
  }

  private boolean participates(ChannelId channel, SimulatedNode node) {
    return expected.isMember(channel, node.name()) && !expected.of(channel).wasRemoved(node);
  }

  /**
   * Checks a node's membership view. The sets of node names are built only if the view is wrong.
   * Building them is expensive, because every node sees every other node.
   */
  private Optional<Gap> missingMembers(SimulatedNode node, Map<PkiId, SimulatedNode> running) {
    List<NetworkMember> alive = node.view().alive();
    long entitled = running.values().stream().filter(other -> isEntitled(node, other)).count();
    if (alive.size() == entitled
        && alive.stream()
            .map(member -> running.get(member.pkiId()))
            .allMatch(other -> other != null && isEntitled(node, other))) {
      return Optional.empty();
    }
    Set<String> seen = new TreeSet<>();
    alive.forEach(member -> seen.add(nameOf(member.pkiId(), running)));
    Set<String> names = new TreeSet<>();
    running.values().stream()
        .filter(other -> isEntitled(node, other))
        .forEach(other -> names.add(other.name()));
    return Optional.of(
        new Gap("membership converges", node.name(), "sees " + seen + ", not " + names));
  }

  private boolean isEntitled(SimulatedNode node, SimulatedNode other) {
    return !other.equals(node) && expected.isEntitled(node, other);
  }

  private static String nameOf(PkiId peer, Map<PkiId, SimulatedNode> running) {
    SimulatedNode node = running.get(peer);
    return node == null ? peer.toString() : node.name();
  }

  /** Checks a member's blocks, and the heights that the member knows of its peers. */
  private List<Gap> gapsIn(
      ChannelId channel, SimulatedNode node, Map<PkiId, SimulatedNode> running) {
    List<Gap> gaps = new ArrayList<>();
    List<Long> missing = blocks.missing(channel, node);
    if (!missing.isEmpty()) {
      gaps.add(new Gap("every expected block is delivered", node.name(), "is missing " + missing));
    }
    List<ChannelPeer> peers =
        node.view().channel(channel).map(view -> view.peers()).orElse(List.of());
    for (ChannelPeer peer : peers) {
      SimulatedNode other = running.get(peer.member().pkiId());
      long known = peer.properties().ledgerHeight();
      if (other != null
          && participates(channel, other)
          && expected.of(channel).height(other) != known) {
        gaps.add(
            new Gap("heights agree", node.name(), "knows height " + known + " of " + other.name()));
      }
    }
    return gaps;
  }
}
