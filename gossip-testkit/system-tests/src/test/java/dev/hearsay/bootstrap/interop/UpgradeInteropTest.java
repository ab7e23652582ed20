// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.RollingUpgrade.LARGE_BLOCK_BYTES;
import static dev.hearsay.bootstrap.interop.RollingUpgrade.NODES;
import static dev.hearsay.bootstrap.interop.RollingUpgrade.SMALL_BLOCK_BYTES;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.domain.id.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tests a {@link RollingUpgrade} of nodes in organization 1 of a Fabric network. */
class UpgradeInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Longer than a restarted node waits before it elects itself, if it sees no leader. */
  private static final Duration ELECTION_TIME = Duration.ofSeconds(12);

  private final List<HearsayPeer> nodes = new ArrayList<>();

  @FabricTest
  void smallBlocksOfAFabricLeaderReachEveryNode(FabricNetwork network) throws InterruptedException {
    followFabricLeader(network, SMALL_BLOCK_BYTES);
  }

  @FabricTest
  void largeBlocksOfAFabricLeaderReachEveryNode(FabricNetwork network) throws InterruptedException {
    followFabricLeader(network, LARGE_BLOCK_BYTES);
  }

  private void followFabricLeader(FabricNetwork network, int blockBytes)
      throws InterruptedException {
    Release.assumePreviousIsBuilt();
    stopFabricPeers(network).forEach(peer -> peer.start(Map.of()));

    upgrade(network, Role.FOLLOWER, blockBytes, upgrade -> {});
  }

  /** The Fabric peers of the other organization are running. */
  @FabricTest
  void organizationOfNodesKeepsOneLeader(FabricNetwork network) throws InterruptedException {
    Release.assumePreviousIsBuilt();
    stopFabricPeers(network);

    upgrade(
        network, Role.CANDIDATE, SMALL_BLOCK_BYTES, upgrade -> awaitOneLeader(upgrade::leaders));
  }

  /** Only the nodes can store the private data that the endorser's requiredPeerCount demands. */
  @FabricTest
  void fabricPeerKeepsEndorsingAndSharesOneLeaderWithTheNodes(FabricNetwork network)
      throws InterruptedException {
    Release.assumePreviousIsBuilt();
    FabricPeer endorser = stopFabricPeers(network).getFirst();
    FabricLog log = endorser.log().fromNow();
    endorser.start(LeadershipInteropTest.ELECTION);

    upgrade(
        network,
        Role.CANDIDATE,
        SMALL_BLOCK_BYTES,
        upgrade -> {
          awaitOneLeader(() -> upgrade.leaders() + LeadershipInteropTest.leadershipsOf(log));
          for (HearsayPeer node : nodes) {
            PrivateDataInteropTest.awaitOnly(node, endorser, network.peer(1, 1));
          }
          network.approve("chaincode" + network.height(), endorser);
        });
  }

  private static List<FabricPeer> stopFabricPeers(FabricNetwork network) {
    List<FabricPeer> peers = List.of(network.peer(1, 0), network.peer(1, 1));
    peers.forEach(FabricPeer::stop);
    return peers;
  }

  private static void awaitOneLeader(Callable<Integer> leaders) {
    await("the organization has one leader")
        .atMost(TIMEOUT)
        .during(ELECTION_TIME)
        .pollInterval(Duration.ofMillis(500))
        .until(leaders, count -> count == 1);
  }

  private void upgrade(
      FabricNetwork network, Role role, int blockBytes, Consumer<RollingUpgrade> check)
      throws InterruptedException {
    for (int i = 0; i < NODES; i++) {
      List<Endpoint> bootstrap =
          Stream.concat(
                  nodes.stream().map(HearsayPeer::endpoint),
                  Stream.of(network.peer(1, 0).endpoint()))
              .toList();
      nodes.add(HearsayPeer.in(network, role, bootstrap));
    }
    try (RollingUpgrade upgrade = new RollingUpgrade(nodes, network.genesis(), Map.of())) {
      upgrade.run(
          new RollingUpgrade.Traffic() {
            @Override
            public void addBlock(HearsayPeer node) {
              network.orderLargeBlock(blockBytes);
              network.peers().stream()
                  .filter(FabricPeer::isAlive)
                  .forEach(peer -> peer.awaitHeight(FabricNetwork.CHANNEL, network.height()));
            }

            @Override
            public long height() {
              return network.height();
            }

            @Override
            public void check() {
              check.accept(upgrade);
              nodes.forEach(this::addBlock);
            }
          });
    }
  }
}
