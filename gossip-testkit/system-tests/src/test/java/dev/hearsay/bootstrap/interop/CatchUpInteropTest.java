// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A node that leads fetches many old blocks, which only the orderer has. */
class CatchUpInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** It refuses blocks that are 20 above its height, and asks nobody for missing ones. */
  private static final Map<String, String> DEPENDENT =
      Map.of("CORE_PEER_GOSSIP_ORGLEADER", "false", "CORE_PEER_GOSSIP_STATE_ENABLED", "false");

  @FabricTest
  void fabricPeerWithoutStateTransferGetsAllBlocksThatWereOrderedWithoutLeader(
      FabricNetwork network) {
    FabricPeer follower = network.peer(1, 1);
    network.peers().forEach(FabricPeer::stop);
    follower.start(DEPENDENT);
    network.orderBlocks(1_000);
    try (HearsayPeer node = HearsayPeer.in(network, Role.CANDIDATE, List.of(follower.endpoint()))) {

      node.start();

      follower.awaitHeight(FabricNetwork.CHANNEL, network.height());
      await("the node has all blocks, too")
          .atMost(TIMEOUT)
          .until(() -> node.ledgerHeight() == network.height());
      assertThat(node.isLeader()).isTrue();
    }
  }
}
