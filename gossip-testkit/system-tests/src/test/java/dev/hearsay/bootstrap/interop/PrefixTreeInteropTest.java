// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.message.Content.DataUpdate;
import dev.hearsay.domain.parts.BlockParts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Three nodes that push blocks along the prefix tree, in one organization with two Fabric peers.
 */
@TestInstance(Lifecycle.PER_CLASS)
class PrefixTreeInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int NODES = 3;
  private static final int BLOCKS = 20;
  private static final int LARGE_BLOCKS = 5;
  private static final int LARGE_BYTES = 2_000_000;

  private final List<HearsayPeer> nodes = new ArrayList<>();

  /**
   * A Fabric peer that has just restarted has no identities, so it warns about the StateInfo
   * messages that other peers, including Fabric peers, forward to it.
   */
  private final List<String> warningsAfterRestarts = new ArrayList<>();

  /** Starts the nodes for the first test, and waits until all know each other in the channel. */
  private void join(FabricNetwork network) {
    while (nodes.size() < NODES) {
      nodes.add(HearsayPeer.of(network, 1, "prefix-tree"));
    }
    List<FabricLog> restarted =
        network.peers().stream()
            .filter(peer -> !peer.isAlive())
            .map(peer -> peer.log().fromNow())
            .toList();
    network.restore();
    int all = network.peers().size() + NODES;
    await("all peers know each other in the channel")
        .atMost(TIMEOUT)
        .until(() ->
            nodes.stream().allMatch(node -> node.peers().size() == all - 1)
                && network.peers().stream().allMatch(peer -> peer.members().size() == all));
    restarted.forEach(
        log -> warningsAfterRestarts.addAll(log.warningsAbout(List.of("state_info_message"))));
  }

  @AfterAll
  void leave() {
    nodes.forEach(HearsayPeer::close);
  }

  private List<String> warnings(FabricNetwork network) {
    List<String> names = nodes.stream().flatMap(node -> node.names().stream()).toList();
    return Stream.of(network.peer(1, 0), network.peer(1, 1))
        .flatMap(peer -> peer.log().warningsAbout(names).stream())
        .filter(warning -> !warningsAfterRestarts.contains(warning))
        .toList();
  }

  @FabricTest
  void blocksOfAFabricLeaderReachAllNodesMostlyByPush(FabricNetwork network) {
    join(network);
    long first = network.height();

    network.addBlocks(BLOCKS);

    for (HearsayPeer node : nodes) {
      network.awaitHeightOf(node);
      assertThat(routesFrom(first, node))
          .hasSize(BLOCKS)
          .filteredOn(BlockRoute.PUSHED::equals)
          .hasSizeGreaterThan(BLOCKS / 2);
    }
    assertThat(warnings(network)).isEmpty();
  }

  private static List<BlockRoute> routesFrom(long first, HearsayPeer node) {
    return node.routes().entrySet().stream()
        .filter(block -> block.getKey() >= first)
        .map(Map.Entry::getValue)
        .toList();
  }

  @FabricTest
  void fabricFollowerGetsTheBlocksOfANodeThatLeads(FabricNetwork network)
      throws InterruptedException {
    join(network);
    network.peer(1, 0).stop();
    FabricPeer follower = network.peer(1, 1);
    FabricLog log = follower.log().fromNow();

    for (int i = 0; i < BLOCKS; i++) {
      nodes.getFirst().publish(network.addBlockFor(1));
    }

    follower.awaitHeight(FabricNetwork.CHANNEL, network.height());
    await("a node of the tree pushes blocks to it")
        .atMost(TIMEOUT)
        .until(() -> nodes.stream().anyMatch(node -> hasPushed(node, log)));
    assertThat(warnings(network)).isEmpty();
  }

  @FabricTest
  void largeBlocksOfAFabricLeaderReachAllNodesAndPeers(FabricNetwork network) {
    join(network);

    for (int i = 0; i < LARGE_BLOCKS; i++) {
      network.orderLargeBlock(LARGE_BYTES);
    }

    nodes.forEach(network::awaitHeightOf);
    network.peer(1, 1).awaitHeight(FabricNetwork.CHANNEL, network.height());
    assertThat(warnings(network)).isEmpty();
  }

  @FabricTest
  void fabricFollowerGetsLargeBlocksWholeWhileNodesGetThemInParts(FabricNetwork network)
      throws InterruptedException {
    join(network);
    network.peer(1, 0).stop();
    FabricPeer follower = network.peer(1, 1);
    FabricLog log = follower.log().fromNow();

    try (Subscription<IncomingMessage> updates =
        nodes
            .getLast()
            .service()
            .acceptPassThrough(
                MessageFilter.<IncomingMessage>everything().saying(DataUpdate.class))) {
      for (int i = 0; i < LARGE_BLOCKS; i++) {
        network.orderLargeBlock(LARGE_BYTES);
        nodes.getFirst().publish(network.newestBlockFor(1));
      }
      await("a node receives a part")
          .atMost(TIMEOUT)
          .until(() ->
              updates
                  .poll(TIMEOUT)
                  .filter(update -> BlockParts.isPartMessage(update.received().signed().message()))
                  .isPresent());
    }

    follower.awaitHeight(FabricNetwork.CHANNEL, network.height());
    nodes.forEach(network::awaitHeightOf);
    assertThat(nodes).anyMatch(node -> hasPushed(node, log));
    assertThat(warnings(network)).isEmpty();
  }

  private static boolean hasPushed(HearsayPeer node, FabricLog log) {
    return !log.linesWith(node.pkiId().value().toHex() + " sent us", "Block message").isEmpty();
  }
}
