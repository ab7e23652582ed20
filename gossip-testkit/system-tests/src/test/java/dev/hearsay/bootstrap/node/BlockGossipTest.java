// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.grpc.TestOrderer;
import dev.hearsay.testkit.lab.TestTimers;
import dev.hearsay.testkit.memory.RecordingMetrics;
import dev.hearsay.wire.config.GenesisBlocks;
import dev.hearsay.wire.config.NewChannel;
import dev.hearsay.wire.config.NewChannel.Orderer;
import dev.hearsay.wire.config.NewChannel.Ordering;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the other peers receive from an embedded node that fetches blocks from an orderer. */
@Timeout(300)
class BlockGossipTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int BLOCKS = 5;

  @TempDir private Path folder;
  private final RecordingMetrics ofLeader = new RecordingMetrics();
  private final RecordingMetrics ofPeer = new RecordingMetrics();

  @Test
  void leaderPublishesBlocksByDefault() throws IOException {
    orderBlocks(NodeBuilder::fetchFromOrderers);

    assertThat(routes(ofLeader)).contains(BlockRoute.PUBLISHED);
  }

  @Test
  @Tag("slow")
  void leaderWithoutBlockGossipSendsBlocksOnlyOnRequest() throws IOException {
    orderBlocks(leader -> leader.withoutBlockGossip().fetchFromOrderers());

    assertThat(routes(ofPeer)).containsOnly(BlockRoute.PULLED);
    assertThat(routes(ofLeader)).doesNotContain(BlockRoute.PUBLISHED);
  }

  @Test
  @Tag("slow")
  void closingALeaderLogsNoWarning() throws IOException {
    NodeFolder keys = new NodeFolder(folder);
    try (TestOrderer orderer = SampleOrderer.sending(keys)) {
      Bytes first = genesis(keys, orderer.orderer().endpoint());
      orderer.append(first);
      Path genesis = Files.write(folder.resolve("genesis"), first.toArray());
      BlockMaker maker =
          BlockMaker.open(
              "OrdererMSP", keys.orderer().resolveSibling(""), genesis, keys.signatures());
      for (int blocks = 1; blocks <= BLOCKS; blocks++) {
        int expected = blocks;
        orderer.append(maker.next("payment").serialized());
        try (LogCapture log = new LogCapture("dev.hearsay")) {
          try (var _ = node(keys, 0, genesis).fetchFromOrderers().metrics(ofLeader).start()) {
            await().atMost(TIMEOUT).until(() -> routes(ofLeader).size() == expected);
          }

          assertThat(log.lines()).allMatch(line -> line.startsWith("INFO"));
        }
      }
    }
  }

  /** Orders blocks once the leader knows its peer, and waits until the peer has them all. */
  private void orderBlocks(UnaryOperator<NodeBuilder> role) throws IOException {
    NodeFolder keys = new NodeFolder(folder);
    try (TestOrderer orderer = SampleOrderer.sending(keys)) {
      Bytes first = genesis(keys, orderer.orderer().endpoint());
      orderer.append(first);
      Path genesis = Files.write(folder.resolve("genesis"), first.toArray());
      BlockMaker maker =
          BlockMaker.open(
              "OrdererMSP", keys.orderer().resolveSibling(""), genesis, keys.signatures());
      try (EmbeddedNode leader = role.apply(node(keys, 0, genesis)).metrics(ofLeader).start();
          EmbeddedNode _ =
              node(keys, 1, genesis).bootstrap(leader.endpoint()).metrics(ofPeer).start()) {
        await().atMost(TIMEOUT).until(() -> !leader.service().peersOfChannel(CHANNEL).isEmpty());
        for (int i = 0; i < BLOCKS; i++) {
          orderer.append(maker.next("payment").serialized());
        }
        await().atMost(TIMEOUT).until(() -> routes(ofPeer).size() == BLOCKS);
      }
    }
  }

  private NodeBuilder node(NodeFolder keys, int number, Path genesis) {
    return EmbeddedNode.member("Org1MSP", keys.peer(number).mspFolder().resolveSibling(""))
        .endpoint("localhost:0")
        .settings(TestTimers.shortIntervals())
        .channel(genesis, folder.resolve(number + ".log"), block -> {});
  }

  private static Bytes genesis(NodeFolder keys, Endpoint address) {
    NewChannel sample = keys.newChannel("mychannel", keys.firstOrgInChannel());
    Ordering ordering = sample.orderers().getFirst();
    Orderer moved = new Orderer(address, ordering.nodes().getFirst().tlsCertificate());
    NewChannel channel =
        new NewChannel(
            CHANNEL,
            sample.level(),
            sample.members(),
            List.of(new Ordering(ordering.organization(), List.of(moved))));
    return GenesisBlocks.write(
        channel, Instant.now(), Bytes.utf8("nonce"), keys.signatures().hash());
  }

  private static List<BlockRoute> routes(RecordingMetrics node) {
    return node.events(BlockDelivered.class).stream().map(BlockDelivered::route).toList();
  }
}
