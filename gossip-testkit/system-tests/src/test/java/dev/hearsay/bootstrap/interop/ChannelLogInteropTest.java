// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

/** A node that follows a channel gets its blocks from Fabric peers. */
class ChannelLogInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @FabricTest
  void lateNodeGetsEveryBlockWhileMoreAreBeingOrdered(FabricNetwork network) throws Exception {
    network.addBlocks(80);
    ChannelConfig config = ConfigBlocks.read(OrdererCluster.read(network.genesis())).orElseThrow();
    Path member = network.unusedMember(1).mspFolder().resolveSibling("");
    GossipModule module =
        new GossipModule(network.organization(1).plan().mspId(), member, "localhost:0")
            .bootstrap(network.peer(1, 0).endpoint().text());
    List<Long> received = new CopyOnWriteArrayList<>();
    FabricBlockFormat format = new FabricBlockFormat();

    try (GossipService node = Guice.createInjector(module).getInstance(GossipService.class)) {
      ChannelLog log =
          node.follow(
              config,
              new InMemoryChannelStore(),
              (number, block) -> received.add(format.summarize(block).orElseThrow().number()));
      network.orderBlocks(20);

      await().atMost(TIMEOUT).until(() -> received.size() >= network.height() - 1);
      log.awaitCopies(1, TIMEOUT);

      // This confirmation relies on a gossiped height, because the peer's run is known by now.
      network.orderBlocks(1);
      log.awaitConsumed(network.height() - 1, TIMEOUT);
      log.awaitCopies(1, TIMEOUT);
    }

    assertThat(received)
        .hasSizeGreaterThanOrEqualTo(100)
        .containsExactlyElementsOf(LongStream.range(1, network.height()).boxed().toList());
  }
}
