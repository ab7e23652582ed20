// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that need up to two seconds for a signature, since a busy hardware module creates it. */
class SlowKeyTest {

  private static final Duration LATENCY = Duration.ofMillis(5);

  @Test
  @Tag("slow")
  void nobodyTakesThemForDead() {
    SimulationSettings slow =
        new SimulationSettings(
            17, LATENCY, LATENCY, Duration.ofSeconds(2), NodeSettings.defaults());
    Simulation simulation = Networks.empty(slow);
    List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, 5);
    assertThat(simulation.runUntil(() -> Networks.seeEachOther(nodes), Duration.ofMinutes(2)))
        .isPresent();

    assertThat(simulation.runUntil(() -> !Networks.seeEachOther(nodes), Duration.ofMinutes(10)))
        .isEmpty();
  }
}
