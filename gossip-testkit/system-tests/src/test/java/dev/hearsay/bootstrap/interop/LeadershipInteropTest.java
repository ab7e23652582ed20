// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.process.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** One peer of organization 1 gets the blocks from the orderer, and all others get them from it. */
class LeadershipInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int BLOCKS = 50;

  /** The same times as in {@code hearsay.yaml}. */
  static final Map<String, String> ELECTION =
      Map.of(
          "CORE_PEER_GOSSIP_ORGLEADER", "false",
          "CORE_PEER_GOSSIP_USELEADERELECTION", "true",
          "CORE_PEER_GOSSIP_ELECTION_STARTUPGRACEPERIOD", "6s",
          "CORE_PEER_GOSSIP_ELECTION_MEMBERSHIPSAMPLEINTERVAL", "6s",
          "CORE_PEER_GOSSIP_ELECTION_LEADERALIVETHRESHOLD", "5s",
          "CORE_PEER_GOSSIP_ELECTION_LEADERELECTIONDURATION", "1s");

  private final List<HearsayPeer> nodes = new ArrayList<>();

  @AfterEach
  void stopNodes() {
    nodes.forEach(HearsayPeer::close);
  }

  private static List<FabricPeer> fabricPeers(FabricNetwork network) {
    return List.of(network.peer(1, 0), network.peer(1, 1));
  }

  /** Creates a node that is not started. All nodes and Fabric peers before are bootstrap peers. */
  private HearsayPeer newNode(FabricNetwork network, Role role) {
    List<Endpoint> others =
        Stream.concat(
                nodes.stream().map(HearsayPeer::endpoint),
                fabricPeers(network).stream().map(FabricPeer::endpoint))
            .toList();
    HearsayPeer node = HearsayPeer.in(network, role, others);
    nodes.add(node);
    return node;
  }

  private static void awaitBlocks(FabricNetwork network, List<HearsayPeer> group) {
    for (HearsayPeer node : group) {
      await(node.member().name() + " has " + network.height() + " blocks")
          .atMost(TIMEOUT)
          .until(() -> node.ledgerHeight() == network.height());
    }
  }

  private static HearsayPeer awaitLeader(List<HearsayPeer> group) {
    await("one leader")
        .atMost(TIMEOUT)
        .until(() -> group.stream().filter(HearsayPeer::isLeader).count() == 1);
    return group.stream().filter(HearsayPeer::isLeader).findAny().orElseThrow();
  }

  // ---- with Fabric peers

  static int leadershipsOf(FabricLog log) {
    return log.linesWith("Elected as a leader").size()
        - log.linesWith("Renounced leadership").size();
  }

  @FabricTest
  @Tag("fabric-core")
  void nodeFollowsAFabricPeerThatLeadsAndReplacesItWhenItStops(FabricNetwork network) {
    List<FabricPeer> fabric = fabricPeers(network);
    fabric.forEach(FabricPeer::stop);
    List<FabricLog> logs = new ArrayList<>();
    for (FabricPeer peer : fabric) {
      logs.add(peer.log().fromNow());
      peer.start(ELECTION);
    }
    await("one of Fabric's peers leads")
        .atMost(TIMEOUT)
        .until(() -> logs.stream().mapToInt(LeadershipInteropTest::leadershipsOf).sum() == 1);

    HearsayPeer node = newNode(network, Role.CANDIDATE);
    node.start();
    await("the node sees the others").atMost(TIMEOUT).until(() -> node.peers().size() == 4);
    long first = network.height();
    network.addBlocks(BLOCKS);
    awaitBlocks(network, List.of(node));
    assertThat(node.isLeader()).isFalse();
    assertThat(new HashMap<>(node.routes()))
        .as("the blocks come from the peers")
        .containsKeys(first, network.height() - 1)
        .containsValue(BlockRoute.PUSHED);

    fabric.forEach(FabricPeer::stop);
    awaitLeader(List.of(node));
    network.orderBlocks(BLOCKS);

    awaitBlocks(network, List.of(node));
  }

  @FabricTest
  void fabricPeersFollowANodeThatLeads(FabricNetwork network) {
    List<FabricPeer> fabric = fabricPeers(network);
    fabric.forEach(FabricPeer::stop);
    HearsayPeer node = newNode(network, Role.CANDIDATE);
    node.start();
    awaitLeader(List.of(node));
    network.orderBlocks(BLOCKS);
    List<FabricLog> logs = fabric.stream().map(peer -> peer.log().fromNow()).toList();

    fabric.forEach(peer -> peer.start(ELECTION));
    network.addBlocks(BLOCKS);
    awaitBlocks(network, List.of(node));

    assertThat(node.isLeader()).isTrue();
    assertThat(logs).allMatch(log -> log.linesWith("Elected as a leader").isEmpty());
  }

  @FabricTest
  void nodeStandsInForAFabricLeaderThatForwardsNoBlocks(FabricNetwork network) {
    fabricPeers(network).forEach(FabricPeer::stop);
    FabricPeer leader = network.peer(1, 0);
    FabricLog log = leader.log().fromNow();
    Map<String, String> settings = new HashMap<>(ELECTION);
    settings.put("CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "false");
    leader.start(settings);
    await("the Fabric peer leads").atMost(TIMEOUT).until(() -> leadershipsOf(log) == 1);
    HearsayPeer node = newNode(network, Role.CANDIDATE);
    node.start();

    await("the node publishes blocks")
        .atMost(TIMEOUT)
        .until(() -> {
          network.orderBlocks(1);
          awaitBlocks(network, List.of(node));
          return node.routes().containsValue(BlockRoute.PUBLISHED);
        });

    assertThat(node.isLeader()).isFalse();
    assertThat(leadershipsOf(log)).isOne();
  }

  // ---- without Fabric peers

  @FabricTest
  void organizationWithoutFabricPeersGetsItsBlocksByPush(FabricNetwork network) {
    fabricPeers(network).forEach(FabricPeer::stop);
    for (int i = 0; i < 3; i++) {
      newNode(network, Role.CANDIDATE).start();
    }
    HearsayPeer leader = awaitLeader(nodes);
    awaitBlocks(network, nodes);

    long first = network.height();
    network.addBlocks(BLOCKS);

    awaitBlocks(network, nodes);
    for (HearsayPeer node : nodes) {
      BlockRoute expected = node.equals(leader) ? BlockRoute.PUBLISHED : BlockRoute.PUSHED;
      // A request may overtake a push that is a few milliseconds late.
      assertThat(new TreeMap<>(node.routes()).tailMap(first).values())
          .filteredOn(expected::equals)
          .hasSizeGreaterThan(BLOCKS / 2);
    }
  }

  @FabricTest
  void anotherNodeGoesOnWhenTheLeaderIsKilled(FabricNetwork network) {
    fabricPeers(network).forEach(FabricPeer::stop);
    HearsayPeer killed = newNode(network, Role.CANDIDATE);
    try (ChildProcess leader = killed.process()) {
      leader.start();
      leader.awaitOutput("this node is the leader");
      List<HearsayPeer> others =
          List.of(newNode(network, Role.CANDIDATE), newNode(network, Role.CANDIDATE));
      others.forEach(HearsayPeer::start);
      awaitBlocks(network, others);
      network.orderBlocks(BLOCKS);

      leader.kill();
      network.orderBlocks(BLOCKS);
      awaitLeader(others);
      network.orderBlocks(BLOCKS);

      awaitBlocks(network, others);
      assertThat(others)
          .allMatch(node -> node.blocksCommitted() == network.height() - 1)
          .allMatch(node -> node.blocksSkipped() == 0);
    }
    killed.start();
    awaitBlocks(network, List.of(killed));
    assertThat(killed.blocksSkipped()).isZero();
  }
}
