// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Tag;

/**
 * A Hearsay node is the only peer that can keep the private data of an endorsement for a Fabric
 * peer. The data are the approval of a chaincode, which needs no running chaincode.
 */
class PrivateDataInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @FabricTest
  @Tag("fabric-core")
  void fabricPeerEndorsesWithTheAcknowledgementOfANode(FabricNetwork network) {
    FabricPeer endorser = network.peer(1, 0);
    FabricPeer late = network.peer(1, 1);
    late.stop();
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      awaitOnly(node, endorser, late);

      network.approve("first", endorser);
      network.approve("second", endorser);

      await("the node has the blocks")
          .atMost(TIMEOUT)
          .until(() -> endorser.members().getOrDefault(node.endpoint(), 0L) == network.height());
      endorser.stop();
      late.start();
      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      assertThat(late.hasApproval("first")).isTrue();
      assertThat(late.hasApproval("second")).isTrue();
    }
  }

  /** Waits until the endorser has only the node to choose from. */
  static void awaitOnly(HearsayPeer node, FabricPeer endorser, FabricPeer stopped) {
    await("the node replaces the stopped peer")
        .atMost(TIMEOUT)
        .until(
            () -> endorser.members().keySet(),
            peers -> peers.contains(node.endpoint()) && !peers.contains(stopped.endpoint()));
  }
}
