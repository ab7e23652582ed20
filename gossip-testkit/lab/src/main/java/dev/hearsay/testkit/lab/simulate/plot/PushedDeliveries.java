// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate.plot;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Records which nodes in a simulation received each block by push. */
public final class PushedDeliveries implements SimulationListener {
  private final Simulation simulation;
  private final Map<Block, Map<String, Arrival>> arrivals = new HashMap<>();

  private record Block(ChannelId channel, OrgId org, long number) {}

  private record Arrival(Duration at, BlockRoute route) {}

  /** Creates an empty recorder. */
  public PushedDeliveries(Simulation simulation) {
    this.simulation = simulation;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof BlockDelivered delivered) {
      arrivals
          .computeIfAbsent(
              new Block(delivered.channel(), node.org(), delivered.number()), _ -> new HashMap<>())
          .putIfAbsent(node.name(), new Arrival(simulation.elapsed(), delivered.route()));
    }
  }

  /**
   * Returns a copy of a block's propagation record, restricted to the nodes that received the block
   * by push.
   */
  Propagation only(Propagation all) {
    return new Propagation(
        all.channel(),
        all.org(),
        all.number(),
        all.published(),
        arrivals
            .getOrDefault(new Block(all.channel(), all.org(), all.number()), Map.of())
            .values()
            .stream()
            .filter(arrival -> arrival.route() == BlockRoute.PUSHED)
            .map(arrival -> arrival.at().minus(all.published()))
            .sorted()
            .toList(),
        all.others(),
        all.lastArrival());
  }
}
