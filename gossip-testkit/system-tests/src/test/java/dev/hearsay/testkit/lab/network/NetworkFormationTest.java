// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.testkit.lab.TestTimers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Membership of production nodes over each transport. */
@Tag("nightly")
class NetworkFormationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "memory", "tcp"})
  void allNodesFindEachOther(String transport) {
    try (LocalNetwork network = network(transport)) {
      network.start();

      awaitPairs(network, 30);
      assertThat(network.names())
          .containsExactly(
              "peer0.org1", "peer1.org1", "peer2.org1", "peer0.org2", "peer1.org2", "peer2.org2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "memory", "tcp"})
  void stoppedNodeIsDeadForAllUntilItRestarts(String transport) {
    try (LocalNetwork network = network(transport)) {
      network.start();
      awaitPairs(network, 30);

      network.kill("peer1.org1");
      await().atMost(TIMEOUT).until(() -> countNodesThatSeeDead(network, "peer1.org1") == 5);

      network.start("peer1.org1");
      awaitPairs(network, 30);
      assertThat(countNodesThatSeeDead(network, "peer1.org1")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "memory", "tcp"})
  void bootstrapPeerRejoinsThroughAnotherNode(String transport) {
    try (LocalNetwork network = network(transport)) {
      network.start();
      awaitPairs(network, 30);

      network.kill("peer0.org2");
      awaitPairs(network, 20);
      network.start("peer0.org2");

      awaitPairs(network, 30);
    }
  }

  private static LocalNetwork network(String transport) {
    return new LocalNetwork(
        NetworkPlan.uniform(2, 3, TestTimers.shortIntervals()),
        new Lab().wiring(transport, LabHost.BC),
        slot -> List.of(),
        null);
  }

  private static void awaitPairs(LocalNetwork network, int expected) {
    await()
        .atMost(TIMEOUT)
        .until(network::membershipProgress, new FormationProgress(expected, expected)::equals);
  }

  private static long countNodesThatSeeDead(LocalNetwork network, String name) {
    LocalNode subject = network.node(name).orElseThrow();
    return network.nodes().stream()
        .flatMap(node -> node.view().stream())
        .map(NodeView::dead)
        .filter(dead -> dead.stream().map(NetworkMember::pkiId).anyMatch(subject.pkiId()::equals))
        .count();
  }
}
