// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.FabricNetwork.CHANNEL;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.fixtures.process.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Fabric peers limit the number of blocks in a response, but not their total size. */
class SmallHeapInteropTest {
  @FabricTest
  void followerCatchesUpFromManyPeersWhenLargeBlocksFollowSmallOnes(FabricNetwork network) {
    List<FabricPeer> sources = new ArrayList<>();
    network.peers().forEach(FabricPeer::stop);
    try {
      network.orderBlocks(300);
      // Eleven of these blocks just fit in the largest message that the follower accepts.
      for (int i = 0; i < 66; i++) {
        network.orderLargeBlock(5_400_000);
      }
      for (int i = 0; i < 6; i++) {
        FabricPeer source = network.newFabricPeer(1);
        sources.add(source);
        source.start(
            Map.of(
                "CORE_PEER_GOSSIP_BOOTSTRAP", sources.getFirst().endpoint().text(),
                "CORE_PEER_GOSSIP_ORGLEADER", "true",
                "CORE_PEER_GOSSIP_STATE_BATCHSIZE", "10",
                "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "false"));
      }
      sources.forEach(source -> source.join(network.genesis()));
      sources.forEach(source -> source.awaitHeight(CHANNEL, network.height()));

      catchUp(network, sources);
    } finally {
      sources.forEach(FabricPeer::close);
    }
  }

  /**
   * Returns Hearsay with the heap that the launcher sets up under the Helm chart's memory limit.
   */
  private static ChildProcess withChartHeap() {
    return ChildProcess.jvm(Main.class, "-Xmx256m", "-Xms24m", "-XX:NewSize=8m", "-XX:NewRatio=7");
  }

  private static void catchUp(FabricNetwork network, List<FabricPeer> sources) {
    HearsayPeer node =
        HearsayPeer.in(network, Role.FOLLOWER, sources.stream().map(FabricPeer::endpoint).toList());
    try (ChildProcess process = node.process(withChartHeap());
        AdminClient client = new AdminClient(node.admin())) {
      process.arguments("--channel", CHANNEL + "=" + network.genesis()).start();
      await("the follower has all blocks")
          .atMost(Duration.ofMinutes(2))
          .failFast(
              "the follower ran out of memory or exited, see " + process.log(),
              () -> !process.isAlive() || process.output().contains("MemoryError"))
          .ignoreExceptionsInstanceOf(AdminException.class)
          .until(() -> client.ledger(CHANNEL).height(), height -> height == network.height());
    }
  }
}
