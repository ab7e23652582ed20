// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.bootstrap.settings.ConfigurationException;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import dev.hearsay.wire.common.ConfigEnvelope;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class EmbeddedNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static SampleChannel network;

  @TempDir private Path folder;
  private BlockMaker orderer;

  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  @BeforeEach
  void openOrderer() {
    orderer = network.orderer();
  }

  private Bytes block(String payload) {
    return orderer.next(payload).serialized();
  }

  private void receive(LedgerBlock block) {
    received.add(block.number() + " " + block.payloads().getFirst().toUtf8());
  }

  @Test
  void everyConsumerGetsAllBlocksInOrder() throws InterruptedException {
    BlockingQueue<String> published = new LinkedBlockingQueue<>();
    try (EmbeddedNode first =
            network
                .first()
                .channel(network.genesis(), block -> published.add(block.payloads().toString()))
                .start();
        EmbeddedNode _ = network.second(first).channel(network.genesis(), this::receive).start()) {
      Bytes one = block("one");
      Bytes two = block("two");
      first.publish(two);
      first.publish(one);
      first.publish(two);
      first.publish(block("three"));

      assertThat(List.of(received.take(), received.take(), received.take()))
          .containsExactly("1 one", "2 two", "3 three");
      assertThat(published).hasSize(3);
    }
  }

  @Test
  void awaitConsumedWaitsForTheConsumerUntilTheNodeTerminates() throws Exception {
    ChannelId channel = ChannelId.of("mychannel");
    Path log = folder.resolve("blocks");
    try (EmbeddedNode first = network.first().channel(network.genesis()).start()) {
      try (EmbeddedNode second =
          network.second(first).channel(network.genesis(), log, this::receive).start()) {
        assertThatThrownBy(() -> second.awaitConsumed(channel, 1, Duration.ZERO))
            .isInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> second.awaitConsumed(ChannelId.of("other"), 1, TIMEOUT))
            .isInstanceOf(UnknownChannelException.class);

        first.publish(block("one"));
        second.awaitConsumed(channel, 1, TIMEOUT);

        assertThat(received).containsExactly("1 one");
      }
    }
    EmbeddedNode restarted = network.first().channel(network.genesis(), log, this::receive).start();
    restarted.close();
    restarted.awaitConsumed(channel, 1, Duration.ZERO);
    assertThatThrownBy(() -> restarted.awaitConsumed(channel, 2, TIMEOUT))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void largeBlockIsCompressedUnlessThatIsTurnedOff() throws InterruptedException {
    Bytes block = block("certificate ".repeat(20_000));

    assertThat(bytesSentFor(block, network.first())).isLessThan(block.length());
    assertThat(bytesSentFor(block, network.first().withoutCompression()))
        .isGreaterThan(block.length());
  }

  private long bytesSentFor(Bytes block, NodeBuilder source) throws InterruptedException {
    AtomicLong bytes = new AtomicLong();
    source.metrics(event -> {
      if (event instanceof GossipEvent.MessageSent sent && sent.lane() == Lane.BLOCKS) {
        bytes.addAndGet(sent.bytes());
      }
    });
    try (EmbeddedNode first = source.channel(network.genesis()).start()) {
      first.publish(block);
      try (EmbeddedNode _ =
          network.second(first).channel(network.genesis(), this::receive).start()) {
        received.take();
      }
    }
    return bytes.get();
  }

  @Test
  void blockLogContinuesAfterARestart() {
    Path log = folder.resolve("blocks.log");
    try (EmbeddedNode node =
        network.first().channel(network.genesis(), log, this::receive).start()) {
      node.publish(block("one"));
      node.publish(block("two"));
    }
    try (EmbeddedNode node =
        network.first().channel(network.genesis(), log, this::receive).start()) {
      node.publish(block("three"));
    }

    assertThat(received).containsExactly("1 one", "2 two", "3 three");
  }

  @Test
  void consumerDoesNotReceiveBackfilledBlocks() throws InterruptedException {
    List<Bytes> blocks = List.of(block("one"), block("two"), block("three"));
    Path log = folder.resolve("late.log");
    try (BlockLog late = BlockLog.open(log, 3)) {
      late.appendLater(3, blocks.getLast());
      late.force();
    }
    CountDownLatch complete = new CountDownLatch(1);
    GossipMetrics progress =
        event -> {
          if (event instanceof GossipEvent.Backfilling backfill && backfill.remaining() == 0) {
            complete.countDown();
          }
        };
    try (EmbeddedNode first = network.first().channel(network.genesis()).start();
        EmbeddedNode _ =
            network
                .second(first)
                .channel(network.genesis(), log, this::receive)
                .metrics(progress)
                .start()) {
      blocks.forEach(first::publish);
      complete.await();
      first.publish(block("four"));

      assertThat(received.take()).isEqualTo("4 four");
    }
  }

  @Test
  void blockLogIsNotBackfilledIfThatIsDisabled() {
    Path log = folder.resolve("blocks.log");
    try (EmbeddedNode node =
        network.first().channel(network.genesis(), log, this::receive).withoutBackfill().start()) {
      node.publish(block("one"));
    }

    assertThat(folder.resolve("blocks.log.history")).doesNotExist();
  }

  @Test
  void ledgerOfTheApplicationIsContinued() {
    Ledger ledger = new SimulatedLedger();
    for (String payload : List.of("one", "two")) {
      try (EmbeddedNode node =
          network.first().channel(network.genesis(), ledger, this::receive).start()) {
        node.publish(block(payload));
      }
    }

    assertThat(received).containsExactly("1 one", "2 two");
    assertThat(ledger.height()).isEqualTo(3);
    assertThat(ledger.read(2)).isPresent();
  }

  @Test
  void anotherBlockWithANumberOfTheLogIsReported() {
    Path log = folder.resolve("blocks.log");
    try (EmbeddedNode node = network.first().channel(network.genesis(), log, block -> {}).start()) {
      node.publish(block("one"));
      node.publish(block("two"));
      Bytes other = network.orderer().next("another one").serialized();

      assertThatThrownBy(() -> node.publish(other))
          .isInstanceOf(ForkedBlockException.class)
          .hasMessageContaining("block 1 of channel 'mychannel' is not published");
    }
  }

  @Test
  void copyCountsOnlyIfAPeersLedgerHasThatVeryBlock() throws Exception {
    Path log = folder.resolve("blocks.log");
    try (EmbeddedNode first = network.first().channel(network.genesis()).start();
        EmbeddedNode second =
            network.second(first).channel(network.genesis(), log, this::receive).start()) {
      Bytes one = block("one");
      Bytes other = network.orderer().next("another one").serialized();
      first.publish(one);

      first.awaitCopies(one, 1, TIMEOUT);

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThatThrownBy(() -> first.awaitCopies(other, 1, Duration.ofSeconds(1)))
                  .isInstanceOf(ForkedBlockException.class));
      // The first node reports the height and has the block in memory, but keeps no ledger.
      assertThatThrownBy(() -> second.awaitCopies(one, 1, Duration.ofSeconds(1)))
          .isInstanceOf(TimeoutException.class);
    }
  }

  private static long sequence(EmbeddedNode node) {
    return node.service()
        .view()
        .channel(ChannelId.of("mychannel"))
        .orElseThrow()
        .config()
        .sequence();
  }

  @Test
  void configurationInABlockTakesEffectIfAdministratorsSignedIt() throws IOException {
    Bytes genesis = Bytes.wrap(Files.readAllBytes(network.genesis()));
    ConfigEnvelope next =
        NewConfigurations.after(
            genesis, NewConfigurations::addPolicy, List.of(network.administrator()));
    try (EmbeddedNode node = network.first().channel(network.genesis(), this::receive).start()) {
      Bytes block = orderer.configuring(next).serialized();
      node.publish(block);
      assertThat(sequence(node)).isEqualTo(1);

      Bytes unsigned = orderer.configuring(unsignedAfter(block)).serialized();
      assertThatThrownBy(() -> node.publish(unsigned))
          .hasMessageContaining("last_update is missing");
      assertThat(sequence(node)).isEqualTo(1);
      assertThat(received).hasSize(1);
      assertThat(node.termination().toCompletableFuture()).isNotDone();
    }
  }

  private ConfigEnvelope unsignedAfter(Bytes current) {
    return NewConfigurations.after(
            current, NewConfigurations::addPolicy, List.of(network.administrator()))
        .toBuilder()
        .clearLastUpdate()
        .build();
  }

  @Test
  void failureOfAConsumerIsReported() {
    try (EmbeddedNode node =
        network
            .first()
            .channel(
                network.genesis(),
                block -> {
                  throw new IllegalStateException("the disk is full");
                })
            .start()) {
      assertThatThrownBy(() -> node.publish(block("one"))).hasMessage("the disk is full");

      assertThatThrownBy(() -> node.termination().toCompletableFuture().join())
          .hasRootCauseMessage("the disk is full");
    }
  }

  @Test
  void consumerThatPublishesGetsAnError() {
    CompletableFuture<EmbeddedNode> started = new CompletableFuture<>();
    try (EmbeddedNode node =
        network
            .first()
            .channel(network.genesis(), block -> started.join().publish(block.serialized()))
            .start()) {
      started.complete(node);

      assertThatThrownBy(() -> node.publish(block("one")))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("do it on another thread");
    }
  }

  @Test
  void invalidBlocksAreRejected() {
    try (EmbeddedNode node = network.first().channel(network.genesis()).start()) {
      assertThatThrownBy(() -> node.publish(Bytes.utf8("text")))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("not a block");
    }
    try (EmbeddedNode node = network.first().start()) {
      assertThatThrownBy(() -> node.publish(block("one")))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("mychannel");
    }
  }

  @Test
  void nodeServesOnTheServerOfTheApplication() throws IOException, InterruptedException {
    Path tls = network.peer(0).resolve("tls");
    NodeBuilder builder = network.first().channel(network.genesis(), this::receive);
    Server server =
        builder
            .grpcService()
            .addTo(
                NettyServerBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    TlsServerCredentials.newBuilder()
                        .keyManager(
                            tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
                        .trustManager(tls.resolve("ca.crt").toFile())
                        .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                        .build()))
            .build()
            .start();
    try (EmbeddedNode first = builder.endpoint("localhost:" + server.getPort()).start();
        EmbeddedNode second = network.second(first).channel(network.genesis()).start()) {
      second.publish(block("one"));

      assertThat(received.take()).isEqualTo("1 one");
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void otherAdaptersReplaceTheDefaults() {
    MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
    CompletableFuture<Endpoint> found = new CompletableFuture<>();
    try (EmbeddedNode first = inMemory(links, 0).start();
        EmbeddedNode second =
            inMemory(links, 1)
                .bootstrap("node0:7051")
                .metrics(event -> {
                  if (event instanceof GossipEvent.MemberAlive member) {
                    found.complete(member.endpoint());
                  }
                })
                .start()) {
      assertThat(found.join()).isEqualTo(Endpoint.parse("node0:7051"));
    }
  }

  @Test
  void wildcardIsReplacedByTheExternalEndpointOrElseReported() {
    MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
    try (LogCapture log = new LogCapture("hearsay.node");
        EmbeddedNode replaced =
            inMemory(links, 0).endpoint(":1").externalEndpoint("node0:7051").start();
        EmbeddedNode reported = inMemory(links, 1).endpoint(":2").start()) {
      assertThat(replaced.service().view().self().internalEndpoint()).hasToString("node0:7051");
      assertThat(reported.service().view().self().internalEndpoint()).hasToString("0.0.0.0:2");
      assertThat(log.lines())
          .filteredOn(line -> line.contains("wildcard"))
          .singleElement()
          .asString()
          .startsWith("WARN this node advertises the wildcard address 0.0.0.0:2");
    }
  }

  private static NodeBuilder inMemory(MemoryNetwork links, int number) {
    BcCrypto crypto =
        BcCrypto.open(
            CryptoSettings.of(network.peer(number).resolve("msp"), "Org1MSP"),
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());
    String endpoint = "node" + number + ":7051";
    return EmbeddedNode.crypto(crypto.service(), crypto.advisor(), crypto.channels())
        .endpoint(endpoint)
        .transport(links.join("node" + number, Endpoint.parse(endpoint)), TlsTrust.NONE);
  }

  @Test
  void nodeThatReachesNoPeerSaysWhy() {
    try (LogCapture log = new LogCapture("hearsay.node.peer0-org1");
        EmbeddedNode _ = network.first().bootstrap("localhost:1").start()) {
      await().atMost(TIMEOUT).until(() -> log.contains("WARN bootstrap peer localhost:1: ", 1));
    }
  }

  @Test
  void everyStartupErrorIsOneLine() throws NoSuchAlgorithmException {
    Path msp = network.peer(0).resolve("msp");
    try (EmbeddedNode running = network.first().start()) {
      assertStartFails(EmbeddedNode.member("Org1MSP", network.peer(0)), "endpoint is missing");
      assertStartFails(
          EmbeddedNode.msp("Org1MSP", msp).endpoint("localhost:0"), "TLS files are missing");
      assertStartFails(
          EmbeddedNode.member("Org1MSP", folder.resolve("peer7")).endpoint("localhost:0"), "peer7");
      assertStartFails(
          EmbeddedNode.msp("Org1MSP", msp)
              .tls(folder.resolve("no.crt"), folder.resolve("no.key"))
              .endpoint("localhost:0"),
          "no.crt");
      assertStartFails(
          EmbeddedNode.member("Org1MSP", network.peer(1)).endpoint(running.endpoint()),
          "cannot listen on " + running.endpoint());
      assertStartFails(
          network.first().channel(network.genesis()).channel(network.genesis()), "specified twice");
      assertStartFails(
          EmbeddedNode.member("Org2MSP", network.peer(0))
              .endpoint("localhost:0")
              .channel(network.genesis()),
          "Org2MSP is not a member of channel 'mychannel'");
      PrivateKey other = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
      assertStartFails(
          network.first().privateKey(other), "private key does not match the certificate");
      assertStartFails(
          inMemory(new MemoryNetwork(Delivery.immediate()), 0).privateKey(other),
          "the crypto adapter does the signing");
    }
    assertThatThrownBy(() -> network.first().endpoint("localhost"))
        .hasMessage("endpoint 'localhost' is not host:port, such as localhost:7051");
  }

  private static void assertStartFails(NodeBuilder builder, String text) {
    assertStartFails(builder, RuntimeException.class, text);
  }

  private static void assertStartFails(
      NodeBuilder builder, Class<? extends RuntimeException> type, String text) {
    assertThatThrownBy(builder::start)
        .isInstanceOf(type)
        .message()
        .contains(text)
        .hasLineCount(1)
        .doesNotContain("Exception");
  }

  @Test
  void missingChannelFileIsAConfigurationException() {
    Path missing = folder.resolve("no.block");

    assertCannotJoin(network.first().channel(missing), missing + ": no such file");
  }

  @Test
  void unusableBlockLogIsAConfigurationException() throws IOException {
    Path log = Files.writeString(folder.resolve("notes.txt"), "This file is not a block log.\n");

    assertCannotJoin(
        network.first().channel(network.genesis(), log, this::receive), log.toString());
  }

  @Test
  void blockLogThatIsADirectoryIsAConfigurationException() {
    assertCannotJoin(
        network.first().channel(network.genesis(), folder, this::receive), folder.toString());
  }

  @Test
  void channelOfOtherOrganizationsIsAConfigurationException() {
    SampleNetwork keys = new SampleNetwork(folder);
    Path genesis = keys.genesis("foreign", keys.secondOrgInChannel());

    assertCannotJoin(
        network.first().channel(genesis), "Org1MSP is not a member of channel 'foreign'");
  }

  @Test
  void mspIdOfAnotherOrganizationInTheChannelIsAConfigurationException() {
    SampleNetwork keys = new SampleNetwork(folder);
    Path genesis = keys.genesis("both", keys.firstOrgInChannel(), keys.secondOrgInChannel());
    Path directory = keys.peer(0).mspFolder().resolveSibling("");

    assertCannotJoin(
        EmbeddedNode.member("Org2MSP", directory).endpoint("localhost:0").channel(genesis),
        "use the MSP ID Org1MSP");
  }

  private static void assertCannotJoin(NodeBuilder builder, String text) {
    assertStartFails(builder, ConfigurationException.class, text);
  }

  @Test
  void builderStartsOneNode() {
    NodeBuilder builder = network.first();
    try (EmbeddedNode _ = builder.start()) {
      assertThatThrownBy(builder::start)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("create a new builder");
    }
  }
}
