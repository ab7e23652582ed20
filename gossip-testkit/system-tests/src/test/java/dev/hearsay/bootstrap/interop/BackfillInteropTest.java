// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Tests that a node backfills its ledger from Fabric's peers and orderers. */
class BackfillInteropTest {

  @FabricTest
  void fabricPeerAcceptsTheBlocksThatANodeBackfilledFromOtherPeers(FabricNetwork network)
      throws IOException {
    network.restore();
    FabricPeer late = network.peer(1, 1);
    late.stop();
    network.addBlocks(30);

    try (HearsayPeer node =
        node(network, latestConfiguration(network), Role.FOLLOWER, network.peer(1, 0))) {
      node.start();
      node.awaitWholeChain(network.height());
      network.peers().forEach(FabricPeer::stop);

      late.start();

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
    }
  }

  @FabricTest
  void leaderWithoutPeersBackfillsFromTheOrderer(FabricNetwork network) throws IOException {
    network.restore();
    network.addBlocks(30);
    Path latest = latestConfiguration(network);
    network.peers().forEach(FabricPeer::stop);

    try (HearsayPeer node = node(network, latest, Role.STATIC_LEADER, network.peer(1, 0))) {
      node.start();

      node.awaitWholeChain(network.height());
    }
  }

  @FabricTest
  void nodeWaitsNextToASnapshotAndCatchesUpWhenTheOrdererReturns(FabricNetwork network)
      throws IOException, InterruptedException {
    network.restore();
    latestConfiguration(network);
    network.addBlocks(5);
    long firstOfPeer = network.height();
    try (LogCapture log = new LogCapture("hearsay.node");
        FabricPeer fromSnapshot = network.newFabricPeer(1);
        HearsayPeer node = node(network, network.genesis(), Role.STATIC_LEADER, fromSnapshot)) {
      fromSnapshot.startWithBootstrap(network.peer(1, 0));
      fromSnapshot.joinBySnapshot(network.peer(1, 0).snapshot(firstOfPeer));
      network.addBlocks(3);
      fromSnapshot.awaitHeight(FabricNetwork.CHANNEL, network.height());
      network.peers().forEach(FabricPeer::stop);
      network.orderer().stop();
      node.start();
      await("the node reports the gap")
          .atMost(Duration.ofMinutes(2))
          .until(() -> log.contains("is waiting: block 1 has not arrived", 1));
      assertThat(node.firstBlock()).isZero();
      assertThat(node.config().sequence()).isZero();

      network.orderer().start();

      node.awaitWholeChain(network.height());
      assertThat(node.config().sequence()).isPositive();
    }
  }

  /** Adds a configuration block, and returns its file. */
  private static Path latestConfiguration(FabricNetwork network) throws IOException {
    return network.reconfigure(
        NewConfigurations::addPolicy, network.organization(1), network.organization(2));
  }

  private static HearsayPeer node(
      FabricNetwork network, Path joinBlock, Role role, FabricPeer bootstrap) {
    return HearsayPeer.in(
        network.organization(1),
        joinBlock,
        network.unusedMember(1),
        role,
        List.of(bootstrap.endpoint()));
  }
}
