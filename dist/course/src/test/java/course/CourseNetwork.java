// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.List;

/** Creates simulated single-organization networks whose nodes have discovered each other. */
final class CourseNetwork {
  private static final OrgId ORG = new OrgId("Org1MSP");

  private CourseNetwork() {}

  /** Creates a network without nodes. */
  static Simulation empty(long seed, NodeSettings settings) {
    return new Simulation(
        new SimulationSettings(
            seed, Duration.ofMillis(20), Duration.ofMillis(80), Duration.ofMillis(1), settings),
        new ProtobufCodec(),
        List.of(ORG));
  }

  /** Starts {@code peer0}, {@code peer1}, and so on, and waits for discovery to complete. */
  static Simulation of(int size, long seed, NodeSettings settings) {
    Simulation simulation = empty(seed, settings);
    for (int i = 0; i < size; i++) {
      SimulatedNode node = simulation.add("peer" + i, ORG);
      node.start();
      if (i > 0) {
        simulation.bootstrap(node, simulation.node("peer0"));
      }
    }
    if (simulation.runUntil(() -> isComplete(simulation), Duration.ofMinutes(1)).isEmpty()) {
      throw new AssertionError("discovery did not complete within a minute");
    }
    return simulation;
  }

  private static boolean isComplete(Simulation simulation) {
    int others = simulation.nodes().size() - 1;
    return simulation.nodes().stream().allMatch(node -> node.view().alive().size() == others);
  }
}
