// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.alive;
import static dev.hearsay.testkit.simulation.Networks.seeEachOther;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Partitions that last longer than nodes remember members and identities. */
@Tag("slow")
class LongPartitionTest {

  /**
   * Longer than unused identities are kept, and than 120 attempts to reach a bootstrap peer take.
   */
  private static final Duration LONG = Duration.ofMinutes(130);

  private static final Duration SOON = Duration.ofSeconds(90);

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, 3);

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void nodeSeparatedForHoursReconnects(int index) {
    simulation.runUntil(() -> seeEachOther(nodes), Duration.ofSeconds(10));
    SimulatedNode isolated = nodes.get(index);
    Networks.isolate(simulation, isolated);
    simulation.run(LONG);
    assertThat(alive(isolated)).isEmpty();

    simulation.network().rejoinAll();

    assertThat(simulation.runUntil(() -> seeEachOther(nodes), SOON)).isPresent();
  }

  @Test
  void nodeThatStartsSeparatedReachesItsBootstrapPeerHoursLater() {
    SimulatedNode isolated = nodes.getLast();
    Networks.isolate(simulation, isolated);
    simulation.run(LONG);
    assertThat(alive(isolated)).isEmpty();

    simulation.network().rejoinAll();

    assertThat(simulation.runUntil(() -> seeEachOther(nodes), SOON)).isPresent();
  }
}
