// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestReporter;

/** Late peers get blocks that are too old for the pull from peers of the other kind. */
class StateTransferInteropTest {
  @FabricTest
  void lateFabricPeerGetsAllBlocksFromNodesAlone(FabricNetwork network) {
    network.restore();
    FabricPeer late = network.peer(1, 1);
    late.stop();
    try (HearsayPeer first = HearsayPeer.of(network, 1);
        HearsayPeer second = HearsayPeer.of(network, 2)) {
      network.addBlocks(60);
      Stream.of(first, second).forEach(node -> network.awaitHeightOf(node));
      network.peers().forEach(FabricPeer::stop);

      late.start();

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
    }
  }

  /** State transfer is off in Fabric's sample configuration, so such a peer can only pull. */
  @FabricTest
  void lateFabricPeerPullsLargeBlocksThatANodeHasOnlyInItsLedger(FabricNetwork network) {
    network.restore();
    FabricPeer late = network.peer(1, 1);
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      late.stop();
      for (int i = 0; i < 3; i++) {
        network.orderLargeBlock(2_000_000);
      }
      network.awaitHeightOf(node);
      network.peers().forEach(FabricPeer::stop);

      late.start(
          Map.of(
              "CORE_PEER_GOSSIP_STATE_ENABLED",
              "false",
              "CORE_PEER_GOSSIP_BOOTSTRAP",
              node.endpoint().text()));

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      late.stop();
      late.start(Map.of());
    }
  }

  @FabricTest
  void lateNodeGetsAllBlocksFromPeersThatIgnoreLongRequests(FabricNetwork network) {
    network.restore();
    network.addBlocks(60);
    network.peer(1, 0).stop();
    network.peer(2, 0).stop();

    try (HearsayPeer late = HearsayPeer.of(network, 1)) {
      network.awaitHeightOf(late);
      assertThat(late.blocksSkipped()).isZero();
    }
  }

  /** Both get the blocks of one Fabric peer. */
  @FabricTest
  void lateNodeIsFasterThanALateFabricPeer(FabricNetwork network, TestReporter reporter) {
    network.restore();
    FabricPeer late = network.peer(1, 1);
    late.stop();
    network.addBlocks(200);
    network.peer(2, 0).stop();
    network.peer(2, 1).stop();

    long begin = System.nanoTime();
    late.start();
    late.awaitHeight(FabricNetwork.CHANNEL, network.height());
    Duration ofFabric = since(begin);
    late.stop();

    begin = System.nanoTime();
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      node.awaitHeight(network.height());
      Duration ofNode = since(begin);

      reporter.publishEntry("200 blocks", "Fabric " + ofFabric + ", Hearsay " + ofNode);
      assertThat(ofNode).isLessThan(ofFabric);
    }
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
