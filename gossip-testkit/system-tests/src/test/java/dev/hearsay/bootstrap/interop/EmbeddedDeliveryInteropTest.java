// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.GossipEvent.LeaderChanged;
import dev.hearsay.testkit.memory.RecordingMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

/** A program with an embedded node gets blocks from a real orderer. */
class EmbeddedDeliveryInteropTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final RecordingMetrics events = new RecordingMetrics();

  @FabricTest
  void programGetsOldAndNewBlocksOfAnOrderer(FabricNetwork network) {
    network.addBlocks(5);
    List<Long> received = new CopyOnWriteArrayList<>();

    try (EmbeddedNode _ =
        node(network)
            .channel(network.genesis(), block -> received.add(block.number()))
            .fetchFromOrderers()
            .start()) {
      await().atMost(TIMEOUT).until(() -> received.size() == network.height() - 1);
      network.orderBlocks(1);
      await().atMost(TIMEOUT).until(() -> received.size() == network.height() - 1);
    }

    assertThat(received)
        .containsExactlyElementsOf(LongStream.range(1, network.height()).boxed().toList());
    assertThat(events.events(BlockDelivered.class))
        .extracting(BlockDelivered::route)
        .contains(BlockRoute.PUBLISHED);
  }

  @FabricTest
  void programTakesPartInTheElection(FabricNetwork network) {
    try (EmbeddedNode _ =
        node(network)
            .channel(network.genesis())
            .fetchFromOrderersIfElected(ElectionSettings.defaults())
            .start()) {
      await()
          .atMost(TIMEOUT)
          .until(() ->
              events
                  .events(LeaderChanged.class)
                  .contains(new LeaderChanged(FabricNetwork.CHANNEL, true)));
    }
  }

  private NodeBuilder node(FabricNetwork network) {
    Path member = network.unusedMember(1).mspFolder().resolveSibling("");
    return EmbeddedNode.member(network.organization(1).plan().mspId(), member)
        .endpoint("localhost:0")
        .metrics(events);
  }
}
