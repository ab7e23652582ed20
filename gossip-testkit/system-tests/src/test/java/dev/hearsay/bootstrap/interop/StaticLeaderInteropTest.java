// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import java.time.Duration;
import java.time.Instant;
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
  void nodeHasEachBlockSoonAfterAFabricPeer(FabricNetwork network) {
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
      long first = network.height();

      network.addBlocks(BLOCKS);
      network.awaitHeightOf(node);

      List<Duration> lags =
          node.commits().after(number -> committed(fabric, number), first).stream()
              .sorted()
              .toList();
      assertThat(lags).hasSize(BLOCKS);
      assertThat(lags.get(BLOCKS / 2)).as("median of " + lags).isLessThan(Duration.ofMillis(20));
      assertThat(lags.getLast()).as("worst of " + lags).isLessThan(Duration.ofMillis(500));
      assertThat(node.routes()).as("blocks from peers").isEmpty();
    }
  }

  private static Instant committed(FabricPeer peer, long number) {
    return FabricLog.timeOf(
        peer.log().linesWith("kvledger", "Committed block [" + number + "]").getFirst());
  }
}
