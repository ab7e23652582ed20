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
 * What a network must reach within {@link #bound} after the last fault: each node sees exactly the
 * running nodes that it is entitled to see, has every recoverable block, and knows the ledger
 * heights of the others.
 */
@InternalApi
public final class Liveness {

  private final Simulation simulation;
  private final ExpectedState expected;
  private final RecoverableBlocks blocks;

  /** Compares the nodes of a simulation with what is expected. */
  public Liveness(Simulation simulation, ExpectedState expected, RecoverableBlocks blocks) {
    this.simulation = simulation;
    this.expected = expected;
    this.blocks = blocks;
  }

  /**
   * How long recovery may take after the last fault: one expiration to notice missing members, two
   * reconnections to find each other, and four rounds each of membership, StateInfo and block pull
   * to catch up.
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
   * Something that is not reached yet.
   *
   * @param rule what must be reached
   * @param node the name of the node that has not reached it
   * @param detail the present state
   */
  public record Gap(String rule, String node, String detail) {}

  /** Everything that is not reached at this moment. */
  public List<Gap> gaps() {
    return search().toList();
  }

  /**
   * Whether everything is reached at this moment. Ends at the first gap, of which each node may
   * have one for each other.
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
        stopped.add(new Gap("every node runs again", node.name(), "does not run"));
      }
    }
    return Stream.concat(
        stopped.stream(), running.values().stream().flatMap(node -> gapsOf(node, running)));
  }

  private Stream<Gap> gapsOf(SimulatedNode node, Map<PkiId, SimulatedNode> running) {
    return Stream.concat(
        missingMembers(node, running).stream(),
        expected.channels().stream()
            .filter(channel -> takesPart(channel, node))
            .flatMap(channel ->
                Stream.concat(
                    missingBlocks(channel, node).stream(), wrongHeights(channel, node, running))));
  }

  private boolean takesPart(ChannelId channel, SimulatedNode node) {
    return expected.isMember(channel, node.name()) && !expected.wasRemoved(channel, node);
  }

  /** Names are compared only where something differs, since each node sees each other one. */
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

  private Optional<Gap> missingBlocks(ChannelId channel, SimulatedNode node) {
    List<Long> missing = blocks.missing(channel, node);
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Gap("every expected block is delivered", node.name(), "lacks " + missing));
  }

  private Stream<Gap> wrongHeights(
      ChannelId channel, SimulatedNode node, Map<PkiId, SimulatedNode> running) {
    List<ChannelPeer> peers =
        node.view().channel(channel).map(view -> view.peers()).orElse(List.of());
    return peers.stream().flatMap(peer -> wrongHeight(channel, node, peer, running).stream());
  }

  private Optional<Gap> wrongHeight(
      ChannelId channel, SimulatedNode node, ChannelPeer peer, Map<PkiId, SimulatedNode> running) {
    SimulatedNode other = running.get(peer.member().pkiId());
    long known = peer.properties().ledgerHeight();
    return other != null && takesPart(channel, other) && expected.height(channel, other) != known
        ? Optional.of(
            new Gap("heights agree", node.name(), "knows height " + known + " of " + other.name()))
        : Optional.empty();
  }
}
