// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a node that shuts down cleanly delays no other node by more than a second. */
@Tag("slow")
final class RollingRestartTest {

  private static final Duration BLOCK_INTERVAL = Duration.ofMillis(500);

  private final CommittingNetwork network = new CommittingNetwork(false);
  private final List<SimulatedCommitter> nodes = new ArrayList<>();

  @Test
  void anotherOrganizationStandsInForTheOnlyStaticLeader() {
    for (String name : List.of("leader", "first", "second")) {
      nodes.add(network.startAtGenesis(name + 1, ORG1));
      nodes.add(network.startAtGenesis(name + 2, ORG2));
    }

    restartEachNode();
  }

  @Test
  @Tag("smoke")
  void electedLeaderHandsOverToAnotherNode() {
    for (String name : List.of("leader1", "first", "second")) {
      nodes.add(network.start(network.add(name, ORG1, Leadership.ELECTED)));
    }

    restartEachNode();
  }

  private void restartEachNode() {
    network.simulation.run(Duration.ofSeconds(20));
    order(4, nodes);
    for (SimulatedCommitter restarted : nodes) {
      List<SimulatedCommitter> others = new ArrayList<>(nodes);
      others.remove(restarted);
      shutDown(restarted);
      order(8, others);
      network.start(restarted);
      order(8, others);
    }
    order(4, nodes);
  }

  private void shutDown(SimulatedCommitter committer) {
    CompletableFuture<Void> detached =
        committer.channel().orElseThrow().detach().toCompletableFuture();
    network.await(detached::isDone);
    network.simulation.run(Duration.ofMillis(100));
    committer.node().stop();
    committer.node().kill();
  }

  /** Orders blocks, and checks that the running nodes commit each block within a second. */
  private void order(int blocks, List<SimulatedCommitter> running) {
    for (int i = 0; i < blocks; i++) {
      network.order(1, 10);
      network.simulation.run(BLOCK_INTERVAL);
      for (SimulatedCommitter committer : running) {
        assertThat(committer.disk().durableHeight())
            .as(committer.node().name())
            .isGreaterThanOrEqualTo(network.chain.newest());
      }
    }
  }
}
