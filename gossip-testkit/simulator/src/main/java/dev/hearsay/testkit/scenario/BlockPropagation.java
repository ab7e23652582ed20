// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;

/**
 * Measures the time from each block's publication in an organization to its first delivery at each
 * of the organization's other nodes. If another node later publishes the same block, the block is
 * considered to have reached that node.
 */
final class BlockPropagation implements SimulationListener {

  private final Supplier<Duration> clock;
  private final ToIntBiFunction<ChannelId, OrgId> members;
  private final Supplier<Set<String>> faulty;
  private final Map<Block, Arrivals> blocks = new LinkedHashMap<>();
  private final List<Duration> latencies = new ArrayList<>();

  private record Block(ChannelId channel, OrgId org, long number) {}

  private record Arrivals(
      String publisher, Duration published, Set<String> faulty, Map<String, Duration> latencies) {

    Duration last() {
      return latencies.entrySet().stream()
          .filter(arrival -> !faulty.contains(arrival.getKey()))
          .map(Map.Entry::getValue)
          .max(Comparator.naturalOrder())
          .orElse(Duration.ZERO);
    }
  }

  /**
   * Creates an instance with no recorded blocks.
   *
   * @param members returns the number of channel members in an organization
   * @param faulty supplies the names of the nodes that currently have a fault
   */
  BlockPropagation(
      Supplier<Duration> clock,
      ToIntBiFunction<ChannelId, OrgId> members,
      Supplier<Set<String>> faulty) {
    this.clock = clock;
    this.faulty = faulty;
    this.members = members;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof BlockDelivered delivered) {
      Block block = new Block(delivered.channel(), node.org(), delivered.number());
      if (delivered.route() == BlockRoute.PUBLISHED && !blocks.containsKey(block)) {
        blocks.put(
            block, new Arrivals(node.name(), clock.get(), faulty.get(), new LinkedHashMap<>()));
      } else {
        arrived(block, node.name());
      }
    }
  }

  private void arrived(Block block, String node) {
    Arrivals arrivals = blocks.get(block);
    if (arrivals != null
        && !node.equals(arrivals.publisher())
        && !arrivals.latencies().containsKey(node)) {
      Duration latency = clock.get().minus(arrivals.published());
      arrivals.latencies().put(node, latency);
      latencies.add(latency);
    }
  }

  /** Returns the latency of each delivery, in delivery order. */
  List<Duration> latencies() {
    return latencies;
  }

  /** Returns the propagation of every block in every organization, in publication order. */
  List<Propagation> propagations() {
    return blocks.entrySet().stream()
        .map(entry -> propagation(entry.getKey(), entry.getValue()))
        .toList();
  }

  private Propagation propagation(Block block, Arrivals arrivals) {
    return new Propagation(
        block.channel(),
        block.org(),
        block.number(),
        arrivals.published(),
        arrivals.latencies().values().stream().sorted().toList(),
        members.applyAsInt(block.channel(), block.org()) - 1,
        arrivals.last());
  }
}
