// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Hidden and internal nodes take part in gossip without being listed by service discovery. */
class HiddenNodeInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * Waits until the node receives a new block by push. Fabric pushes blocks only to peers whose
   * StateInfo it has, so from then on service discovery would list the node unless it was hidden.
   */
  static void awaitPush(FabricNetwork network, HearsayPeer node) {
    long before = network.peer(1, 0).members().getOrDefault(network.peer(1, 0).endpoint(), 0L);
    await("a Fabric peer pushes a block to the node")
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          network.orderBlocks(1);
          return node.routes().entrySet().stream()
              .anyMatch(block -> block.getKey() >= before && block.getValue() == BlockRoute.PUSHED);
        });
  }

  private static void assertNotListed(FabricNetwork network, HearsayPeer node) {
    assertThat(network.peers())
        .allSatisfy(
            peer -> assertThat(peer.members()).isNotEmpty().doesNotContainKey(node.endpoint()));
  }

  @FabricTest
  @Tag("fabric-core")
  void hiddenNodesGossipWithEveryoneButAreNotListed(FabricNetwork network) {
    try (HearsayPeer first = HearsayPeer.hidden(network, 1);
        HearsayPeer second = HearsayPeer.hidden(network, 1)) {
      await("the node knows the other node and the other organization")
          .atMost(TIMEOUT)
          .until(() -> first.peers().containsAll(List.of(second.pkiId(), network.pkiIdOf(2, 1))));
      awaitPush(network, first);

      assertNotListed(network, first);
      assertNotListed(network, second);
    }
  }

  @FabricTest
  void fabricPeerCatchesUpFromAnInternalNode(FabricNetwork network) {
    FabricPeer late = network.peer(1, 1);
    try (HearsayPeer node = HearsayPeer.internal(network, 1)) {
      awaitPush(network, node);
      assertNotListed(network, node);
      // The peer misses more blocks than it could get by pull.
      late.stop();
      network.orderBlocks(40);
      node.awaitHeight(network.height());
      network.peers().forEach(FabricPeer::stop);

      late.start(Map.of("CORE_PEER_GOSSIP_BOOTSTRAP", node.endpoint().text()));

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
    } finally {
      late.stop();
      network.peers().stream()
          .filter(peer -> !peer.isAlive())
          .forEach(peer -> peer.start(Map.of()));
      network.addBlocks(0);
    }
  }
}
