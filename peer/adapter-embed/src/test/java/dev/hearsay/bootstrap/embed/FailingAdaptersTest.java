// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.ledger.peer.FabricPrivateDataFormat;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryOrderer;
import dev.hearsay.testkit.memory.MemoryOrderers;
import dev.hearsay.wire.HashFunctions;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The table of failing adapters in {@code ports.md}, with one row for each method. */
@Tag("slow")
final class FailingAdaptersTest extends FaultyNodeFixture {
  private static final List<Row> TABLE =
      Stream.of(
              rows(
                  FailingAdaptersTest::receivesBlocksOnlyAfterTheOutage,
                  "sign",
                  "validate",
                  "orgOf",
                  "verify",
                  "verifyBlock",
                  "linkOf",
                  "dial",
                  "request",
                  "write",
                  "write+abort"),
              rows(FailingAdaptersTest::listsAChannelPeerOnlyAfterTheOutage, "verifyByChannel"),
              rows(FailingAdaptersTest::receivesBlocksDuringTheOutage, "nameOf", "on"),
              rows(FailingAdaptersTest::closesItsLinksAllTheSame, "finish"),
              rows(FailingAdaptersTest::rejectsAnInvalidBlock, "verifiableFrom"),
              rows(FailingAdaptersTest::findsARestartedPeer, "ping"),
              rows(FailingAdaptersTest::revalidationStopsTheNode, "validate"),
              rows(FailingAdaptersTest::revalidationKeepsThePeer, "orgOf"),
              rows(FailingAdaptersTest::failsToStart, "orgOf"),
              rows(FailingAdaptersTest::servesOldBlocksOnlyAfterTheOutage, "isReader"),
              rows(FailingAdaptersTest::backfillsAfterTheOutage, "verifyContent", "verifierOf"),
              rows(FailingAdaptersTest::leavesAWithholdingOrderer, "verifyHeader"),
              rows(FailingAdaptersTest::refusesARequestForPrivateData, "signer"),
              rows(
                  FailingAdaptersTest::joinFailsAndCanBeRepeated,
                  "accept",
                  "replaceTrusted",
                  "configured"),
              rows(FailingAdaptersTest::updateStopsTheNode, "accept", "replaceTrusted", "signers"),
              rows(FailingAdaptersTest::leavingStopsTheNode, "forget", "replaceTrusted"),
              rows(
                  FailingAdaptersTest::catchingUpWithTheJoinBlockStopsTheNode,
                  "verifyPast",
                  "verifyPresent"),
              rows(FailingAdaptersTest::isCalledOnlyAtStartup, "self", "start", "maxMessageBytes"),
              rows(FailingAdaptersTest::nodeStopsAllTheSame, "close"))
          .flatMap(rows -> rows)
          .toList();

  interface Behavior {
    void check(FailingAdaptersTest test) throws Exception;
  }

  /** The last method is under test. The node calls it only if the methods before it fail too. */
  record Row(List<String> methods, Behavior behavior) {
    @Override
    public String toString() {
      return methods.getLast();
    }
  }

  private static Stream<Row> rows(Behavior behavior, String... methods) {
    return Stream.of(methods).map(names -> new Row(List.of(names.split("\\+")), behavior));
  }

  @Override
  Object misbehave(String method) {
    throw new IllegalStateException("no answer to " + method + ".");
  }

  @ParameterizedTest
  @FieldSource("TABLE")
  void methodThrowsAnUndeclaredException(Row row) throws Exception {
    methods = row.methods();
    row.behavior().check(this);
  }

  /**
   * A node never calls {@code pkiIdOf}. Only a followed channel calls {@code signersUnder}, which
   * {@code FollowedUpdatesTest} covers. The other exceptions only return a part of an adapter.
   */
  @Test
  void tableCoversThePorts() {
    Stream<String> untested =
        Stream.of(
                MessageCryptoService.class,
                LedgerCrypto.class,
                SecurityAdvisor.class,
                ChannelConfigurations.class,
                Comm.class,
                TlsTrust.class)
            .flatMap(port -> Stream.of(port.getMethods()))
            .filter(method -> !Modifier.isStatic(method.getModifiers()))
            .map(Method::getName)
            .filter(name -> TABLE.stream().noneMatch(row -> row.methods().getLast().equals(name)));

    assertThat(untested)
        .containsExactlyInAnyOrder(
            "pkiIdOf", "signersUnder", "ledgerCrypto", "certificateDates", "resolver");
  }

  // ---- The node recovers

  private void receivesBlocksOnlyAfterTheOutage() {
    EmbeddedNode node = startReceiver();
    await().atMost(TIMEOUT).until(() -> called.contains("validate")); // Joining revalidates.
    isDown = true;
    startPeer().publish(nextBlock());
    awaitReport();
    assertThat(received).isEmpty();

    isDown = false;
    awaitBlocks(node, 1L);
  }

  /** A pushed block may arrive during the outage, because the orderer's signature suffices. */
  private void listsAChannelPeerOnlyAfterTheOutage() {
    EmbeddedNode node = startReceiver();
    isDown = true;
    startPeer().publish(nextBlock());
    awaitReport();
    assertThat(node.service().peersOfChannel(CHANNEL)).isEmpty();

    isDown = false;
    awaitPeers(node, 1);
    awaitBlocks(node, 1L);
  }

  private void receivesBlocksDuringTheOutage() {
    EmbeddedNode node = startReceiver();
    isDown = true;
    startPeer().publish(nextBlock());

    awaitReport();
    awaitBlocks(node, 1L);
  }

  private void findsARestartedPeer() {
    EmbeddedNode peer = startPeer();
    EmbeddedNode node = startReceiver();
    awaitPeers(node, 1);
    isDown = true;
    peer.close();
    awaitReport();

    isDown = false;
    startPeer().publish(nextBlock());
    awaitBlocks(node, 1L);
  }

  private void rejectsAnInvalidBlock() {
    EmbeddedNode peer = startPeer();
    EmbeddedNode node = startReceiver();
    awaitPeers(peer, 1);
    awaitPeers(node, 1);
    isDown = true;

    var _ = peer.service().gossipBlock(CHANNEL, 2, Bytes.utf8("no block"));

    awaitReport();
    awaitBlocks(node);
  }

  private void servesOldBlocksOnlyAfterTheOutage() {
    try (EmbeddedNode earlier = startWithLedger(network.genesis())) {
      earlier.publish(nextBlock());
    }
    EmbeddedNode node = startWithLedger(network.genesis());
    isDown = true;
    closer.register(
        healthy().channel(network.genesis(), block -> received.add(block.number())).start());
    awaitReport();
    assertThat(received).isEmpty();

    isDown = false;
    awaitBlocks(node, 1L);
  }

  private void backfillsAfterTheOutage() throws IOException {
    List<Bytes> blocks = List.of(nextBlock(), nextBlock(), update(genesis()));
    EmbeddedNode node = startWithLedger(write(blocks.getLast()));
    isDown = true;
    blocks.forEach(startPeer()::publish);
    await().atMost(TIMEOUT).until(() -> log.contains("stopped fetching old blocks", 1));

    isDown = false;
    await().atMost(TIMEOUT).until(() -> log.contains("backfill is complete", 1));
    assertThat(node.termination().toCompletableFuture()).isNotDone();
  }

  private void leavesAWithholdingOrderer() throws IOException {
    MemoryOrderers orderers = new MemoryOrderers(Delivery.immediate());
    orderers.append(CHANNEL, genesis());
    orderers.append(CHANNEL, nextBlock());
    MemoryOrderer withholding = orderers.add("withholding");
    withholding.stopAt(1);
    MemoryOrderer honest = orderers.add("honest");
    honest.fail(DeliveryEnd.SERVICE_UNAVAILABLE);
    FullNode node =
        startLeader(
            orderers, new OrderingService("BFT", List.of(withholding.address(), honest.address())));
    await().atMost(TIMEOUT).until(() -> withholding.requests() > 0);

    isDown = true;
    honest.recover();
    await().atMost(TIMEOUT).until(() -> log.contains("stopped fetching blocks", 1));
    isDown = false;

    await()
        .atMost(TIMEOUT)
        .until(() -> node.service().view().channel(CHANNEL).orElseThrow().ledgerHeight() == 2);
  }

  private void refusesARequestForPrivateData() {
    EmbeddedNode peer = startPeer();
    BcCrypto crypto = crypto(1);
    PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();
    EmbeddedNode node =
        closer.register(faulty(crypto).metrics(metrics).channel(network.genesis()).start());
    closer.register(
        PrivateDataHandler.start(
            node.service(),
            failing(MessageCryptoService.class, crypto.service()),
            new InMemoryTransientStore(1 << 20),
            new FabricPrivateDataFormat(),
            10));
    awaitPeers(peer, 1);
    isDown = true;
    Content request = new Content.RemotePrivateDataRequest(List.of());
    PeerAddress address =
        new PeerAddress(crypto.service().self().pkiId(), Endpoint.parse(node.endpoint()));

    peer.service()
        .send(new GossipMessage(1, CHANNEL, TagRules.tagFor(request), request), address)
        .toCompletableFuture()
        .join();

    awaitReport();
    assertThat(node.termination().toCompletableFuture()).isNotDone();
    String alertSource = "gossip_private_data_crypto_failure_timestamp_seconds";
    GaugeSnapshot failure = (GaugeSnapshot) metrics.registry().scrape(alertSource::equals).get(0);
    assertThat(failure.getDataPoints().getFirst().getValue()).isPositive();
  }

  private void joinFailsAndCanBeRepeated() {
    GossipService node = closer.register(faulty(crypto(1)).start()).service();
    ChannelConfig config = ChannelFile.read(network.genesis(), HashFunctions.NONE).config();
    isDown = true;
    assertThat(node.joinChan(config))
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining(named());
    assertThat(node.view().channel(CHANNEL)).isEmpty();

    isDown = false;
    assertThat(node.joinChan(config)).succeedsWithin(TIMEOUT);
  }

  private void revalidationKeepsThePeer() {
    EmbeddedNode peer = startPeer();
    EmbeddedNode node = startReceiver();
    awaitPeers(node, 1);
    isDown = true;

    var _ = node.service().suspectPeers(identity -> true);
    awaitReport();

    peer.publish(nextBlock());
    awaitBlocks(node, 1L);
    assertThat(events).noneMatch(GossipEvent.IdentityPurged.class::isInstance);
  }

  private void failsToStart() {
    isDown = true;
    assertThatThrownBy(this::startReceiver).hasMessageContaining(outage());
  }

  private void isCalledOnlyAtStartup() throws IOException {
    failsToStart();

    isDown = false;
    EmbeddedNode node = startReceiver();
    isDown = true;
    startPeer().publish(update(genesis()));
    awaitBlocks(node, 1L);
  }

  // ---- The node stops

  private void revalidationStopsTheNode() {
    EmbeddedNode node = startReceiver();
    isDown = true;
    var _ = node.service().suspectPeers(identity -> true);

    assertStopsAndNamesTheAdapter(node);
  }

  private void closesItsLinksAllTheSame() {
    startPeer();
    EmbeddedNode node = startReceiver();
    awaitPeers(node, 1);
    isDown = true;

    node.close();

    awaitReport();
    assertThat(node.termination()).succeedsWithin(TIMEOUT);
  }

  private void updateStopsTheNode() throws IOException {
    EmbeddedNode node = startReceiver();
    isDown = true;
    startPeer().publish(update(genesis()));

    assertStopsAndNamesTheAdapter(node);
    assertThat(received).isEmpty();
  }

  private void leavingStopsTheNode() {
    EmbeddedNode node = startReceiver();
    isDown = true;
    var _ = node.service().leaveChan(CHANNEL);

    assertStopsAndNamesTheAdapter(node);
  }

  private void catchingUpWithTheJoinBlockStopsTheNode() throws IOException {
    Bytes stored = update(genesis());
    Bytes first = update(stored);
    Bytes second = update(first);
    try (EmbeddedNode earlier = startWithLedger(network.genesis())) {
      earlier.publish(stored);
    }
    EmbeddedNode node = startWithLedger(write(second));
    isDown = true;
    List.of(stored, first, second).forEach(startPeer()::publish);

    assertStopsAndNamesTheAdapter(node);
  }

  private void nodeStopsAllTheSame() {
    EmbeddedNode node = faulty(crypto(1)).start();
    isDown = true;

    assertThatThrownBy(node::close).hasStackTraceContaining(outage());
    assertThat(node.service().view().stopped()).isTrue();
  }

  // ---- Observing

  private String outage() {
    return "no answer to " + methods.getLast() + ".";
  }

  private String named() {
    return ".%s failed: java.lang.IllegalStateException: %s".formatted(methods.getLast(), outage());
  }

  private void awaitReport() {
    String text =
        methods.contains("on") || methods.contains("nameOf") ? "threw an exception" : outage();
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(log.lines())
                .anyMatch(line -> !line.startsWith("INFO") && line.contains(text)));
    assertThat(log.lines())
        .filteredOn(line -> line.contains("rejected data from") && line.contains(outage()))
        .allMatch(line -> line.contains(Rejection.CRYPTO_ADAPTER_FAILED.words()));
  }

  private void assertStopsAndNamesTheAdapter(EmbeddedNode node) {
    assertThat(node.termination())
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining(named());
    await()
        .atMost(TIMEOUT)
        .until(
            () -> node.service().view().channel(CHANNEL).isEmpty() || node.service().hasFailed());
  }
}
