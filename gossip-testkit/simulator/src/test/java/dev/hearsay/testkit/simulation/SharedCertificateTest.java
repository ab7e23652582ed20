// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent.DuplicateIdentity;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

  /** Each node dials all addresses of a shared bootstrap name at once, including its own. */
  @ParameterizedTest
  @CsvSource({"1, false, 0", "5, false, 0", "5, false, 1000", "2, true, 1000", "5, true, 1000"})
  void concurrentDialsRevealASharedCertificateAndNothingElse(
      int count, boolean share, int pauseMillis) {
    for (long seed = 1; seed <= 5; seed++) {
      Simulation simulation = Networks.empty(seed);
      List<SimulatedNode> nodes = replicas(simulation, count, share);
      Endpoint name = Endpoint.of("replicas", 7051);
      Map<String, Endpoint> addresses = new TreeMap<>();
      nodes.forEach(node ->
          addresses.put("10.0.0." + (addresses.size() + 1), node.self().internalEndpoint()));
      simulation.network().setAddresses(name, addresses);
      for (SimulatedNode node : nodes) {
        node.command(new Command.Connect(new Seed.Bootstrap(name)));
        simulation.run(Duration.ofMillis(pauseMillis));
      }
      simulation.run(Duration.ofSeconds(2));

      for (SimulatedNode node : nodes) {
        List<DuplicateIdentity> reports = Networks.events(node, DuplicateIdentity.class);
        assertThat(!reports.isEmpty()).as("%s warns", node.name()).isEqualTo(share);
      }
      assertThat(nodes).flatMap(Networks::rejections).contains(Rejection.SELF_CONNECTION);
    }
  }
}
