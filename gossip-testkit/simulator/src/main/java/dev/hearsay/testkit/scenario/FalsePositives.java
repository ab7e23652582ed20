// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.function.Predicate;

/** Counts how often one healthy node declares another healthy node dead. */
final class FalsePositives implements SimulationListener {

  private final Simulation simulation;
  private final Predicate<SimulatedNode> isFaulty;
  private long count;

  FalsePositives(Simulation simulation, Predicate<SimulatedNode> isFaulty) {
    this.simulation = simulation;
    this.isFaulty = isFaulty;
  }

  long count() {
    return count;
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.MemberDead dead && !isFaulty.test(node)) {
      count +=
          simulation.nodes().stream()
              .filter(other -> other.isRunning() && other.pkiId().equals(dead.peer()))
              .filter(other -> !isFaulty.test(other) && ScenarioNodes.isEntitled(node, other))
              .count();
    }
  }
}
