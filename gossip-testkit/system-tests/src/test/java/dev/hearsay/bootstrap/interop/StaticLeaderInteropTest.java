// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import java.util.List;
import java.util.Map;

/** With Fabric's sample configuration, each peer gets its blocks from the orderer. */
class StaticLeaderInteropTest {
  private static final int BLOCKS = 100;
  private static final Map<String, String> SAMPLE =
      Map.of(
          "CORE_PEER_GOSSIP_ORGLEADER", "true",
          "CORE_PEER_GOSSIP_STATE_ENABLED", "false",
          "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "false");

  @FabricTest
  void nodeGetsEveryBlockFromTheOrderer(FabricNetwork network) {
    for (FabricPeer peer : network.peers()) {
      peer.stop();
      peer.start(SAMPLE);
    }
    FabricPeer fabric = network.peer(1, 0);
    try (HearsayPeer node =
        HearsayPeer.in(
            network,
            Role.STATIC_LEADER,
            List.of(fabric.endpoint(), network.peer(1, 1).endpoint()))) {
      node.start();
      network.addBlocks(1);
      network.awaitHeightOf(node);

      network.addBlocks(BLOCKS);
      network.awaitHeightOf(node);

      assertThat(node.blocksSkipped()).isZero();
      assertThat(node.routes()).as("blocks from peers").isEmpty();
    }
  }
}
