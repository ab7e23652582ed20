// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas that share a certificate cannot meet, so their dials are the only evidence. */
final class SharedCertificateTest {

  private static List<SimulatedNode> replicas(Simulation simulation, int count, boolean share) {
    IntStream.range(0, count).forEach(i -> simulation.add("replica" + i, ORG1));
    List<SimulatedNode> nodes = simulation.nodes();
    if (share) {
      nodes.forEach(node -> node.renew(nodes.getFirst().identity()));
    }
    nodes.forEach(SimulatedNode::start);
    return nodes;
  }

  @Test
  void replicaNamesTheBootstrapPeerThatHasItsIdentity() {
    Simulation simulation = Networks.empty(1);
    List<SimulatedNode> nodes = replicas(simulation, 2, true);

    nodes.forEach(node -> simulation.bootstrap(node, nodes.getFirst()));
    simulation.run(Duration.ofSeconds(1));

    assertThat(Networks.events(nodes.getFirst(), DuplicateIdentity.class)).isEmpty();
    assertThat(Networks.events(nodes.getLast(), DuplicateIdentity.class))
        .containsExactly(new DuplicateIdentity(nodes.getFirst().self().internalEndpoint()));
  }

  /** Each node dials both addresses of every node, including its own, at the same time. */
  @ParameterizedTest
  @CsvSource({"1, false, 0", "5, false, 0", "5, false, 1000", "2, true, 1000", "5, true, 1000"})
  void concurrentDialsRevealASharedCertificateAndNothingElse(
      int count, boolean share, int pauseMillis) {
    for (long seed = 1; seed <= 5; seed++) {
      Simulation simulation = Networks.empty(seed);
      List<SimulatedNode> nodes = replicas(simulation, count, share);
      for (SimulatedNode node : nodes) {
        nodes.forEach(other -> simulation.bootstrap(node, other));
        nodes.forEach(other -> simulation.anchor(node, other));
        simulation.run(Duration.ofMillis(pauseMillis));
      }
      simulation.run(Duration.ofSeconds(2));

      for (SimulatedNode node : nodes) {
        List<DuplicateIdentity> reports = Networks.events(node, DuplicateIdentity.class);
        assertThat(!reports.isEmpty()).as("%s warns", node.name()).isEqualTo(share);
        assertThat(reports)
            .extracting(DuplicateIdentity::endpoint)
            .doesNotContain(node.self().internalEndpoint(), node.self().externalEndpoint());
      }
    }
  }
}
