// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition that lasts until each side has removed the other side's identities. */
@Tag("nightly")
class LongPartitionTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 7})
  void eightNodesMergeWithinTenSecondsOfTheFirstContact(int firstGroup) {
    Simulation simulation = Networks.empty(firstGroup);
    simulation.keepNoHistory();
    List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, 8);
    simulation.run(Duration.ofMinutes(1));
    List<SimulatedNode> first = nodes.subList(0, firstGroup);
    for (SimulatedNode other : nodes.subList(firstGroup, 8)) {
      first.forEach(node -> simulation.network().separate(node.name(), other.name()));
    }
    simulation.run(Duration.ofMinutes(85).plusSeconds(7L * firstGroup));
    assertThat(first.getFirst().view().identities()).hasSize(firstGroup);

    simulation.network().rejoinAll();

    // By now, the nodes call their bootstrap peer only once per reconnect interval.
    var met =
        simulation.runUntil(
            () -> Networks.alive(first.getFirst()).size() >= firstGroup, Duration.ofSeconds(26));
    var merged = simulation.runUntil(() -> Networks.seeEachOther(nodes), Duration.ofSeconds(10));
    assertThat(met).isPresent();
    assertThat(merged).isPresent();
  }
}
