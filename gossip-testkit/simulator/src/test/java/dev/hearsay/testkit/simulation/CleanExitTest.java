// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How nodes with default settings react when a member closes its links. */
class CleanExitTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void everyNodeReportsACleanExitWithinASecond(int seed) {
    Simulation simulation = Networks.empty(seed);
    List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 11);
    simulation.run(Duration.ofSeconds(30 + seed));

    nodes.getLast().stop();
    simulation.run(Duration.ofMillis(10));
    nodes.getLast().kill(); // Closes the port.
    simulation.run(Duration.ofMillis(990));

    for (SimulatedNode node : nodes.subList(0, 10)) {
      assertThat(Networks.dead(node)).containsExactly(nodes.getLast().pkiId());
    }
  }
}
