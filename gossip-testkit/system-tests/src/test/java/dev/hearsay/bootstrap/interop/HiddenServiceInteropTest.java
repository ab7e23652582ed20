// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.wire.config.ConfigBlocks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

/**
 * Fabric peers send blocks to a node of the gossip service, but choose it for private data only
 * once its application has listed it. Each test has its own organization, because Fabric peers
 * would go on choosing the other test's closed node.
 */
class HiddenServiceInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** An endorser chooses a visible node for every second endorsement, on average. */
  private static final int ENDORSEMENTS = 8;

  private final List<Long> blocks = new CopyOnWriteArrayList<>();
  private final AtomicBoolean hasPushedBlock = new AtomicBoolean();
  private final AtomicBoolean hasPrivateData = new AtomicBoolean();

  @FabricTest
  void nodeWithAnExternalEndpointHidesUntilItIsListed(FabricNetwork network) throws Exception {
    FabricPeer endorser = network.peer(1, 0);
    try (GossipService node = start(module(network, 1))) {
      Endpoint endpoint = node.selfMembershipInfo().externalEndpoint();

      assertGetsOnlyBlocks(network, endorser, node);
      assertThat(network.peers())
          .allSatisfy(peer -> assertThat(peer.members()).isNotEmpty().doesNotContainKey(endpoint));

      assertGetsPrivateDataOnceListed(network, endorser, node);
      assertThat(endorser.members()).containsKey(endpoint);
    }
  }

  @FabricTest
  void nodeWithoutAnExternalEndpointHidesUntilItIsListed(FabricNetwork network) throws Exception {
    FabricPeer endorser = network.peer(2, 0);
    try (GossipService node = start(module(network, 2).externalEndpoint(""))) {
      assertGetsOnlyBlocks(network, endorser, node);
      assertGetsPrivateDataOnceListed(network, endorser, node);
    }
  }

  private GossipModule module(FabricNetwork network, int org) {
    Path member = network.unusedMember(org).mspFolder().resolveSibling("");
    return new GossipModule(network.organization(org).plan().mspId(), member, "localhost:0")
        .bootstrap(network.peer(org, 0).endpoint().text())
        .metrics(event -> {
          if (event instanceof GossipEvent.BlockDelivered block
              && block.route() == BlockRoute.PUSHED) {
            hasPushedBlock.set(true);
          }
        });
  }

  /** The subscription must not make the node visible. */
  private GossipService start(GossipModule module) {
    GossipService node = Guice.createInjector(module).getInstance(GossipService.class);
    node.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(PrivateDataMessage.class))
        .consume(message -> {
          hasPrivateData.set(true);
          message.acknowledge(null);
        });
    return node;
  }

  private void assertGetsOnlyBlocks(
      FabricNetwork network, FabricPeer endorser, GossipService node) {
    network.addBlocks(15); // The node misses more blocks than it could get by pull.
    ChannelConfig config = ConfigBlocks.read(OrdererCluster.read(network.genesis())).orElseThrow();
    node.follow(config, new InMemoryChannelStore(), (number, _) -> blocks.add(number));
    await("a Fabric peer has the node's StateInfo, and so pushes a block to it")
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          network.orderBlocks(1);
          return hasPushedBlock.get();
        });

    for (int i = 0; i < ENDORSEMENTS; i++) {
      endorse(network, endorser);
    }

    assertThat(hasPrivateData).isFalse();
    List<Long> all = LongStream.range(1, network.height()).boxed().toList();
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(blocks).isEqualTo(all));
  }

  private void assertGetsPrivateDataOnceListed(
      FabricNetwork network, FabricPeer endorser, GossipService node) throws Exception {
    Await.result(node.listInServiceDiscovery(true), TIMEOUT);

    await("the endorser chooses the node")
        .atMost(TIMEOUT)
        .until(() -> {
          endorse(network, endorser);
          return hasPrivateData.get();
        });
  }

  private static void endorse(FabricNetwork network, FabricPeer endorser) {
    network.approve("chaincode" + network.height(), endorser);
  }
}
