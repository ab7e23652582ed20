// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;

/**
 * A Hearsay node is the only peer that can keep the private data of an endorsement for a Fabric
 * peer. The data are the approval of a chaincode, which needs no running chaincode.
 */
class PrivateDataInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @FabricTest
  @Tag("fabric-core")
  void fabricPeerEndorsesWithTheAcknowledgementOfANode(FabricNetwork network) {
    FabricPeer endorser = network.peer(1, 0);
    FabricPeer late = network.peer(1, 1);
    startOnly(endorser, late);
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      awaitOnly(node, endorser, late);

      network.approve("first", endorser);
      network.approve("second", endorser);

      await("the node has the blocks")
          .atMost(TIMEOUT)
          .until(() -> endorser.members().getOrDefault(node.endpoint(), 0L) == network.height());
      endorser.stop();
      late.start();
      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      assertThat(late.hasApproval("first")).isTrue();
      assertThat(late.hasApproval("second")).isTrue();
    }
  }

  @FabricTest
  void embeddedNodeWithABlockLogStoresPrivateData(FabricNetwork network) {
    endorseWithEmbeddedNode(
        network,
        (node, directory) ->
            node.channel(network.genesis(), directory.resolve("blocks"), block -> {}));
  }

  @FabricTest
  void embeddedNodeWithoutALogOrAnExternalEndpointStoresPrivateData(FabricNetwork network) {
    endorseWithEmbeddedNode(
        network, (node, directory) -> node.channel(network.genesis()).externalEndpoint(""));
  }

  /** The late peer must get both the blocks and their private data from the node. */
  private static void endorseWithEmbeddedNode(
      FabricNetwork network, BiFunction<NodeBuilder, Path, NodeBuilder> channel) {
    FabricPeer endorser = network.peer(1, 0);
    FabricPeer late = network.peer(1, 1);
    startOnly(endorser, late);
    Path directory = network.unusedMember(1).mspFolder().resolveSibling("");
    int port = TestPorts.next();
    NodeBuilder builder =
        EmbeddedNode.member(network.organization(1).plan().mspId(), directory)
            .endpoint("127.0.0.1:" + port)
            .bootstrap(endorser.endpoint().text(), late.endpoint().text());

    try (EmbeddedNode node = channel.apply(builder, directory).start()) {
      await("the stopped peer is dropped")
          .atMost(TIMEOUT)
          .until(() -> !endorser.members().containsKey(late.endpoint()));
      await("the endorser knows the node")
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() -> network.approve("first" + port, endorser));
      network.approve("second" + port, endorser);
      await("the node has the blocks")
          .atMost(TIMEOUT)
          .until(() ->
              node.service().view().channel(FabricNetwork.CHANNEL).orElseThrow().ledgerHeight()
                  == network.height());

      endorser.stop();
      late.start();

      late.awaitHeight(FabricNetwork.CHANNEL, network.height());
      assertThat(late.hasApproval("first" + port)).isTrue();
      assertThat(late.hasApproval("second" + port)).isTrue();
    }
  }

  /** Waits until the endorser has only the node to choose from. */
  static void awaitOnly(HearsayPeer node, FabricPeer endorser, FabricPeer stopped) {
    await("the node replaces the stopped peer")
        .atMost(TIMEOUT)
        .until(
            () -> endorser.members().keySet(),
            peers -> peers.contains(node.endpoint()) && !peers.contains(stopped.endpoint()));
  }

  private static void startOnly(FabricPeer endorser, FabricPeer other) {
    if (!endorser.isAlive()) {
      endorser.start();
    }
    other.stop();
  }
}
