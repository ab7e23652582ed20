// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.history.OrdererHeight;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that nodes know when their whole organization is behind the orderers. */
@Tag("slow")
final class FarBehindTest {

  private static final int BLOCKS = 40;
  private static final int BYTES = 100_000;

  private final CommittingNetwork network = new CommittingNetwork(false);

  @Test
  void neitherAnElectedLeaderNorItsFollowerIsReadyBeforeTheEndOfTheChain() {
    network.order(BLOCKS, BYTES);
    List<SimulatedCommitter> nodes = List.of(startOnSlowLink("a"), startOnSlowLink("b"));
    network.await(() -> nodes.stream().allMatch(node -> node.disk().height() > 1));

    network.await(() -> nodes.stream().anyMatch(FarBehindTest::isReady));

    assertThat(nodes)
        .filteredOn(FarBehindTest::isReady)
        .allMatch(node -> node.disk().height() >= BLOCKS - OrdererHeight.TOLERANCE);
    assertThat(network.await(() -> nodes.stream().allMatch(FarBehindTest::isReady)))
        .isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void readyNodesStayReadyDuringABurstThatTakesMinutes() {
    List<SimulatedCommitter> nodes = List.of(startOnSlowLink("a"), startOnSlowLink("b"));
    network.await(() -> nodes.stream().allMatch(FarBehindTest::isReady));

    network.order(5 * BLOCKS, BYTES);

    network.await(() -> {
      assertThat(nodes).allMatch(FarBehindTest::isReady);
      return nodes.stream().allMatch(node -> node.disk().height() > network.chain.newest());
    });
  }

  @Test
  void leaderIsUnreadyOnlyWhileItHasNoOrderer() {
    SimulatedCommitter leader = network.startAtGenesis("leader1", ORG1);
    network.await(() -> isReady(leader));

    Runnable repair = leader.stopOrderers();
    network.await(() -> !isReady(leader));
    assertThat(leader.readinessProblems()).singleElement().asString().contains("NO_ORDERER");
    repair.run();

    assertThat(network.await(() -> isReady(leader))).isLessThan(Duration.ofSeconds(40));
  }

  private SimulatedCommitter startOnSlowLink(String name) {
    SimulatedCommitter node = network.add(name, ORG1, Leadership.ELECTED);
    node.orderers().limitRate(BYTES);
    return network.start(node);
  }

  private static boolean isReady(SimulatedCommitter node) {
    return node.readinessProblems().isEmpty();
  }
}
