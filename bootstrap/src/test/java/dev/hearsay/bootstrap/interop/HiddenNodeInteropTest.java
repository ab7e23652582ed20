// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** By default, a node takes part in gossip without being listed by Fabric's service discovery. */
class HiddenNodeInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Starts a node of the first organization with the default listing, which is to hide. */
  static HearsayPeer startNode(FabricNetwork network, Role role) throws IOException {
    HearsayPeer node =
        HearsayPeer.in(
            network,
            network.unusedMember(1),
            role,
            List.of(network.peer(1, 0).endpoint(), network.peer(1, 1).endpoint()));
    String configuration = Files.readString(node.configuration());
    Files.writeString(
        node.configuration(), configuration.replace("listInServiceDiscovery: true", ""));
    node.start();
    return node;
  }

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
  void hiddenNodesGossipWithEveryoneButAreNotListed(FabricNetwork network) throws IOException {
    try (HearsayPeer first = startNode(network, Role.FOLLOWER);
        HearsayPeer second = startNode(network, Role.FOLLOWER)) {
      await("the node knows the other node and the other organization")
          .atMost(TIMEOUT)
          .until(() -> first.peers().containsAll(List.of(second.pkiId(), network.pkiIdOf(2, 1))));
      awaitPush(network, first);

      assertNotListed(network, first);
      assertNotListed(network, second);
    }
  }

  @FabricTest
  void fabricPeerCatchesUpFromAHiddenNodeThatThenHidesAgain(FabricNetwork network)
      throws IOException {
    FabricPeer late = network.peer(1, 1);
    late.stop();
    try (HearsayPeer node = startNode(network, Role.STATIC_LEADER)) {
      network.orderBlocks(40);
      node.awaitHeight(network.height());
      network.peers().forEach(FabricPeer::stop);

      late.start();

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      await("the node hides again")
          .atMost(TIMEOUT)
          .until(() -> late.members().keySet().equals(Set.of(late.endpoint())));
    } finally {
      network.peers().stream().filter(peer -> !peer.isAlive()).forEach(FabricPeer::start);
    }
  }
}
