// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** By default, a node takes part in gossip without being listed by Fabric's service discovery. */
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
    try (HearsayPeer first = HearsayPeer.of(network, 1);
        HearsayPeer second = HearsayPeer.of(network, 1)) {
      await("the node knows the other node and the other organization")
          .atMost(TIMEOUT)
          .until(() -> first.peers().containsAll(List.of(second.pkiId(), network.pkiIdOf(2, 1))));
      awaitPush(network, first);

      assertNotListed(network, first);
      assertNotListed(network, second);
    }
  }

  @FabricTest
  void fabricPeerCatchesUpFromAHiddenNodeThatThenHidesAgain(FabricNetwork network) {
    catchUpFromHiddenNode(network, network.peer(1, 1));
  }

  @FabricTest
  void fabricPeerOfAnotherOrganizationCatchesUpIfItHasNoOtherSource(FabricNetwork network) {
    catchUpFromHiddenNode(network, network.peer(2, 0));
  }

  private static void catchUpFromHiddenNode(FabricNetwork network, FabricPeer late) {
    try (HearsayPeer node = HearsayPeer.of(network, 1, Role.STATIC_LEADER)) {
      leaveBehind(network, late, node);

      late.start(Map.of("CORE_PEER_GOSSIP_ORGLEADER", "false"));

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      awaitListing(late, Set.of(late.endpoint()));
    } finally {
      restore(network, late);
    }
  }

  @FabricTest
  void nodeHidesAgainFromAStuckPeerUntilThePeerRestartsWithStateTransfer(FabricNetwork network) {
    FabricPeer late = network.peer(1, 1);
    try (LogCapture log = new LogCapture("hearsay.node");
        HearsayPeer node = HearsayPeer.of(network, 1, Role.STATIC_LEADER)) {
      leaveBehind(network, late, node);

      late.start(Map.of("CORE_PEER_GOSSIP_STATE_ENABLED", "false"));
      awaitListing(late, Set.of(late.endpoint(), node.endpoint()));
      awaitListing(late, Set.of(late.endpoint()));
      assertThat(late.members().get(late.endpoint())).isLessThan(network.height());
      assertThat(log.lines())
          .anyMatch(line -> line.contains("temporarily listed in service discovery"))
          .anyMatch(line -> line.contains("Fabric peers are still stuck"));

      late.stop();
      late.start(Map.of());
      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
    } finally {
      restore(network, late);
    }
  }

  /** Stops all Fabric peers, one of them so early that it cannot catch up by pull. */
  private static void leaveBehind(FabricNetwork network, FabricPeer late, HearsayPeer node) {
    late.stop();
    network.orderBlocks(40);
    node.awaitHeight(network.height());
    network.peers().forEach(FabricPeer::stop);
  }

  private static void awaitListing(FabricPeer peer, Set<Endpoint> expected) {
    await("service discovery lists " + expected)
        .atMost(TIMEOUT)
        .until(() -> peer.members().keySet(), expected::equals);
  }

  private static void restore(FabricNetwork network, FabricPeer late) {
    late.stop();
    network.peers().stream().filter(peer -> !peer.isAlive()).forEach(peer -> peer.start(Map.of()));
    network.addBlocks(0);
  }
}
