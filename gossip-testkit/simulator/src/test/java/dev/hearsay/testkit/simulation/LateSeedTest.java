// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.alive;
import static dev.hearsay.testkit.simulation.Networks.seeEachOther;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How quickly nodes with default settings find a bootstrap peer that has no seeds of its own. */
class LateSeedTest {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 8, 15, 30, 45})
  void restartedBootstrapPeerIsAloneForLessThanThreeSeconds(int secondsDown) {
    Simulation simulation = Networks.empty(secondsDown);
    List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, 3);
    SimulatedNode bootstrap = nodes.getFirst();
    simulation.run(Duration.ofSeconds(20));
    bootstrap.kill();
    simulation.run(Duration.ofSeconds(secondsDown));

    bootstrap.start();

    Duration alone = simulation.runUntil(() -> !alive(bootstrap).isEmpty(), LIMIT).orElseThrow();
    assertThat(alone).isLessThan(Duration.ofSeconds(3));
    assertThat(simulation.runUntil(() -> seeEachOther(nodes), Duration.ofSeconds(3))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6, 12, 25, 30})
  void networkFormsWithinThreeSecondsOnceItsBootstrapPeerIsReachable(int secondsUnreachable) {
    Simulation simulation = Networks.empty(secondsUnreachable);
    List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, 6);
    String bootstrap = nodes.getFirst().name();
    nodes.subList(1, 6).forEach(node -> simulation.network().separate(bootstrap, node.name()));
    simulation.run(Duration.ofSeconds(secondsUnreachable));

    simulation.network().rejoinAll();

    Duration took = simulation.runUntil(() -> seeEachOther(nodes), LIMIT).orElseThrow();
    assertThat(took).isLessThan(Duration.ofSeconds(3));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6, 12, 25, 30})
  @Tag("slow")
  void organizationsMeetWithinTenSecondsOnceTheirAnchorPeersAreReachable(int secondsUnreachable) {
    Simulation simulation = Networks.empty(secondsUnreachable);
    List<SimulatedNode> own = Networks.organization(simulation, ORG1, 3);
    List<SimulatedNode> others = Networks.organization(simulation, Networks.ORG2, 3);
    own.forEach(
        one -> others.forEach(other -> simulation.network().separate(one.name(), other.name())));
    SimulatedChannel channel = SimulatedChannel.join(simulation, simulation.nodes());
    simulation.run(Duration.ofSeconds(secondsUnreachable));

    simulation.network().rejoinAll();

    Duration took = simulation.runUntil(channel::isFormed, LIMIT).orElseThrow();
    assertThat(took).isLessThan(Duration.ofSeconds(10));
  }
}
