// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.HashFunctions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call that cannot have the effect that its caller expects says why. */
@Tag("slow")
final class MisuseWarningsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(25);
  private static final NodeSettings SETTINGS =
      NodeSettings.defaults()
          .faster(20)
          .with(ServiceSettings.defaults().withUnread(new Load(4, 1 << 20)));

  /** The ways to subscribe to blocks. */
  enum Reader {
    MESSAGES,
    LEDGER
  }

  private static SampleChannel network;

  private final Closer closer = new Closer();
  private final LogCapture log = closer.register(new LogCapture("hearsay.node"));
  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  private BlockMaker orderer;

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  @BeforeEach
  void createOrderer() {
    orderer = network.orderer();
  }

  @AfterEach
  void stopNodes() {
    closer.close();
  }

  @Test
  void publisherOfBlockZeroIsWarnedOnce() {
    GossipService publisher = join(network.first(), "publisher");
    gossip(publisher, 1, next());
    assertThat(warnings("block 0")).isEmpty();

    Bytes genesis = ChannelFile.load(network.genesis(), SignatureProvider::hashNamed).block();
    gossip(publisher, 0, genesis);
    gossip(publisher, 0, genesis);

    assertThat(warnings("block 0")).singleElement(STRING).contains("mychannel", "from 1");
  }

  @Test
  void forkNamesAWrongNumberAsAPossibleCause() {
    GossipService publisher = join(network.first(), "publisher");
    Bytes first = next();
    Bytes second = next();
    gossip(publisher, 1, second);

    assertThatThrownBy(() -> gossip(publisher, 1, first))
        .cause()
        .isInstanceOf(ForkedBlockException.class)
        .hasMessageContaining("wrong number");
  }

  @ParameterizedTest
  @EnumSource
  void fullSubscriberNamesItsChannel(Reader reader) {
    GossipService publisher = join(network.first(), "publisher");
    NodeBuilder builder =
        EmbeddedNode.member("Org1MSP", network.peer(1)).bootstrap("publisher:7051");
    CompletableFuture<Void> hanging = new CompletableFuture<>();
    if (reader == Reader.LEDGER) {
      builder.channel(network.genesis(), block -> hanging.join());
    }
    GossipService node = join(builder, "node");
    closer.<AutoCloseable>register(
        switch (reader) {
          case MESSAGES -> node.accept(MessageFilter.blocksOf(CHANNEL));
          case LEDGER -> () -> hanging.complete(null);
        });
    await().atMost(TIMEOUT).until(() -> !publisher.peersOfChannel(CHANNEL).isEmpty());

    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          var block = orderer.next("payload");
          gossip(publisher, block.number(), block.serialized());
          return !warnings("subscriber full").isEmpty();
        });

    String warning = warnings("subscriber full").getFirst();
    assertThat(warning).contains("channel mychannel").doesNotContain("rejected data from");
  }

  /** No block is rejected here, because the full node simply stops fetching. */
  @Test
  void stalledCatchUpWarns() {
    GossipService holder = join(network.first(), "holder");
    List<Bytes> blocks = Stream.generate(this::next).limit(200).toList();
    IntStream.range(0, blocks.size()).forEach(i -> gossip(holder, i + 1, blocks.get(i)));
    ServiceSettings limits =
        SETTINGS
            .service()
            .withUnread(new Load(32, 1 << 20))
            .withReaderTimeout(Duration.ofMillis(300));
    GossipService node =
        join(
            EmbeddedNode.member("Org1MSP", network.peer(1)).bootstrap("holder:7051"),
            "node",
            SETTINGS.with(limits));
    closer.register(node.accept(MessageFilter.blocksOf(CHANNEL)));

    holder.updateLedgerHeight(blocks.size() + 1, CHANNEL);

    await().atMost(TIMEOUT).until(() -> !warnings("with subscription").isEmpty());
    String warning = warnings("with subscription").getFirst();
    assertThat(warning).contains("subscriber full", "channel mychannel");
  }

  private GossipService join(NodeBuilder builder, String name) {
    return join(builder, name, SETTINGS);
  }

  private GossipService join(NodeBuilder builder, String name, NodeSettings settings) {
    String endpoint = name + ":7051";
    builder
        .settings(settings)
        .endpoint(endpoint)
        .transport(links.join(name, Endpoint.parse(endpoint)), TlsTrust.NONE);
    GossipService node = closer.register(builder.start()).service();
    node.joinChan(ChannelFile.read(network.genesis(), HashFunctions.NONE).config())
        .toCompletableFuture()
        .join();
    return node;
  }

  private Bytes next() {
    return orderer.next("payload").serialized();
  }

  private static void gossip(GossipService node, long number, Bytes block) {
    node.gossipBlock(CHANNEL, number, block).toCompletableFuture().join();
  }

  private List<String> warnings(String text) {
    return log.lines().stream()
        .filter(line -> line.startsWith("WARN") && line.contains(text))
        .toList();
  }
}
