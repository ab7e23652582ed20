// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.ChannelLifecycle;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.history.OrdererHeight;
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
  void neitherAnElectedLeaderNorItsFollowerHasCaughtUpBeforeTheEndOfTheChain() {
    network.order(BLOCKS, BYTES);
    List<SimulatedCommitter> nodes = List.of(startOnSlowLink("a"), startOnSlowLink("b"));
    network.await(() -> nodes.stream().allMatch(node -> node.disk().height() > 1));

    network.await(() -> nodes.stream().anyMatch(FarBehindTest::hasCaughtUp));

    assertThat(nodes)
        .filteredOn(FarBehindTest::hasCaughtUp)
        .allMatch(node -> node.disk().height() >= BLOCKS - OrdererHeight.TOLERANCE);
    assertThat(network.await(() -> nodes.stream().allMatch(FarBehindTest::hasCaughtUp)))
        .isLessThan(Duration.ofSeconds(10));
  }

  private SimulatedCommitter startOnSlowLink(String name) {
    SimulatedCommitter node = network.add(name, ORG1, Leadership.ELECTED);
    node.orderers().limitRate(BYTES);
    return network.start(node);
  }

  private static boolean hasCaughtUp(SimulatedCommitter node) {
    return node.channel().flatMap(ChannelLifecycle::ordererLag).isEmpty();
  }
}
