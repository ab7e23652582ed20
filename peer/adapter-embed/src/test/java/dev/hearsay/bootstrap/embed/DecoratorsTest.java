// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.ledger.BlockLogFile;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A decorator implements only the public interface of a port. A node works with it, and reports the
 * hidden capabilities that it needs.
 */
@Timeout(300)
class DecoratorsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static SampleChannel network;

  @AutoClose private final LogCapture log = new LogCapture("hearsay.node");
  @TempDir private Path directory;

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  /** Returns an object that implements only {@code port}, and forwards all of its methods. */
  private static <T> T decorated(Class<T> port, T adapter) {
    return implement(port, (proxy, method, arguments) -> method.invoke(adapter, arguments));
  }

  private static <T> T implement(Class<T> port, InvocationHandler handler) {
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  /** Returns a wrapper that forwards the abstract methods, and inherits the default methods. */
  private static <T> T inheritingDefaults(Class<T> port, Object adapter) {
    return implement(
        port,
        (proxy, method, arguments) ->
            method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(adapter, arguments));
  }

  private List<String> reports() {
    return log.lines().stream().filter(line -> line.contains(" wrap")).toList();
  }

  private void assertReported(String level, String... parts) {
    assertThat(reports()).singleElement().asString().startsWith(level).contains(parts);
  }

  // ---- Default methods

  /** Forwards the one method that the compiler asks for. */
  private record CarelessMetrics(GossipMetrics wrapped) implements GossipMetrics {
    @Override
    public void on(GossipEvent event) {
      wrapped.on(event);
    }
  }

  @Test
  void listenerThatInheritsTheDefaultMethodsReceivesEventsWithoutAWarning() {
    CompletableFuture<GossipEvent> received = new CompletableFuture<>();

    joinElection(new CarelessMetrics(received::complete));

    assertThat(received).succeedsWithin(TIMEOUT);
    assertThat(reports()).isEmpty();
  }

  @Test
  void tlsTrustMayBeALambdaThatCallsTheTransport() {
    StreamComm transport = tcp();

    startWith(transport, certificates -> transport.replaceTrusted(List.copyOf(certificates)));

    assertThat(reports()).isEmpty();
  }

  @Test
  void forwardingTransportHidesNothing() {
    startWith(new ForwardingComm(tcp()) {}, certificates -> {});

    assertThat(reports()).isEmpty();
  }

  // ---- MessageCryptoService

  private static void startWith(MessageCryptoService service, CryptoAdapter keys) {
    EmbeddedNode.crypto(service, keys.advisor(), keys.channels())
        .withoutTls()
        .endpoint("localhost:0")
        .start()
        .close();
  }

  @Test
  void cryptoWrapperWithoutVerifyContentIsReportedEvenIfItIsAProxy() {
    CryptoAdapter keys = network.keys().crypto();
    startWith(new ForwardingCryptoService(keys.service()) {}, keys);
    assertThat(reports()).isEmpty();

    startWith(inheritingDefaults(StrictCryptoService.class, keys.service()), keys);

    assertReported("WARN", "verifyContent", "ForwardingCryptoService");
  }

  // ---- GossipMetrics

  private static void joinElection(GossipMetrics metrics) {
    Duration never = Duration.ofDays(1); // A leader would dial the orderer.
    CompletableFuture<Void> joined = new CompletableFuture<>();
    GossipMetrics observer =
        event -> {
          if (event instanceof GossipEvent.LeaderChanged) {
            joined.complete(null);
          }
        };
    try (EmbeddedNode ignored =
        network
            .first()
            .channel(network.genesis())
            .fetchFromOrderersIfElected(new ElectionSettings(never, never, never, never))
            .metrics(GossipMetrics.all(List.of(metrics, observer)))
            .start()) {
      joined.join();
    }
  }

  @Test
  void decoratedPrometheusMetricsWarnOnceOfTheGaugesThatTheyMiss() {
    joinElection(new PrometheusGossipMetrics());
    assertThat(reports()).isEmpty();

    GossipMetrics metrics = decorated(GossipMetrics.class, new PrometheusGossipMetrics());
    joinElection(metrics);
    metrics.on(new GossipEvent.LeaderChanged(CHANNEL, true));

    assertReported("WARN", "gossip_leader_election_standing_in", "gossip_orderer_watching");
  }

  // ---- Comm

  private static StreamComm tcp() {
    return new StreamComm(
        new TcpTransport(), "localhost", 0, null, new ProtobufCodec(), StreamSettings.defaults());
  }

  private static void startWith(Comm comm, TlsTrust tls) {
    network.first().endpoint("peer0:7051").transport(comm, tls).start().close();
  }

  @Test
  void decoratedTransportIsReportedOnlyIfItsTlsTrustIsDecoratedToo() {
    StreamComm visible = tcp();
    startWith(decorated(Comm.class, visible), visible);
    assertThat(reports()).isEmpty();

    StreamComm hidden = tcp();
    startWith(decorated(Comm.class, hidden), decorated(TlsTrust.class, hidden));

    assertReported("INFO", "does not list the addresses of a name", "as the TlsTrust");
  }

  // ---- Ledger

  private BackfillableLedger openBlockLog() {
    LedgerStore store =
        new BlockLogFile(
            directory.resolve("blocks"), "log", network.keys().crypto(), new FabricBlockFormat());
    return (BackfillableLedger) store.open(ChannelFile.read(network.genesis()));
  }

  private static NodeBuilder nodeWith(Ledger ledger) {
    return network.first().channel(network.genesis(), ledger, block -> {});
  }

  /** Stores a chain that starts at block 2, and returns block 1. */
  private Bytes skipFirstBlock() {
    BlockMaker orderer = network.orderer();
    Bytes first = orderer.next("one").serialized();
    try (Ledger ledger = openBlockLog()) {
      ledger.append(2, orderer.next("two").serialized(), false);
      ledger.force();
    }
    return first;
  }

  @Test
  void ledgerThatIsNotBackfilledBecauseOfItsDecoratorIsReported() {
    skipFirstBlock();
    nodeWith(decorated(BackfillableLedger.class, openBlockLog())).start().close();
    nodeWith(decorated(Ledger.class, openBlockLog())).withoutBackfill().start().close();
    assertThat(reports()).isEmpty();

    nodeWith(decorated(Ledger.class, openBlockLog())).start().close();

    assertReported("INFO", "channel 'mychannel'", "not backfilled", "BackfillableLedger");
  }

  @Test
  void decoratedLedgerThatNeedsNoBackfillIsNotReported() {
    nodeWith(decorated(Ledger.class, openBlockLog())).start().close();

    assertThat(reports()).isEmpty();
  }

  private void storeUnverifiedBlock() {
    Bytes first = skipFirstBlock();
    try (BackfillableLedger ledger = openBlockLog()) {
      assertThat(ledger.prepend(1, first)).isTrue();
    }
  }

  @Test
  void ledgerWarnsIfItsDecoratorPassesOffUnverifiedBlocksAsVerified() {
    storeUnverifiedBlock();

    nodeWith(decorated(Ledger.class, openBlockLog())).start().close();

    assertReported("WARN", "blocks 1 to 1 are served although", "BackfillableLedger");
  }

  @Test
  void ledgerWarningNamesFirstVerifiedIfItsDecoratorInheritsIt() {
    storeUnverifiedBlock();

    nodeWith(inheritingDefaults(BackfillableLedger.class, openBlockLog())).start().close();

    assertThat(reports())
        .anySatisfy(
            line -> assertThat(line).startsWith("WARN").contains("blocks 1 to 1", "firstVerified"));
  }

  @Test
  void storeThatInheritsReplaceNamesTheMethodAndKeepsTheOriginalFailure() {
    LedgerStore store = inheritingDefaults(LedgerStore.class, LedgerStore.none());
    SetupException unusable = new SetupException("the ledger is corrupt");

    assertThatThrownBy(() -> store.replace(ChannelFile.read(network.genesis()), unusable))
        .isSameAs(unusable)
        .hasStackTraceContaining("does not implement LedgerStore.replace");
  }

  @Test
  void backfillableDecoratorOfALedgerWithUnverifiedBlocksIsNotReported() {
    storeUnverifiedBlock();

    nodeWith(decorated(BackfillableLedger.class, openBlockLog())).start().close();

    assertThat(reports()).isEmpty();
  }

  @Test
  void decoratedLedgerThatDiscardsBlocksStillDeliversThem() throws InterruptedException {
    Ledger none = LedgerStore.none().open(ChannelFile.read(network.genesis()));
    BlockingQueue<Long> delivered = new LinkedBlockingQueue<>();
    BlockMaker orderer = network.orderer();
    try (EmbeddedNode node =
        network
            .first()
            .channel(
                network.genesis(),
                decorated(Ledger.class, none),
                block -> delivered.add(block.number()))
            .start()) {
      node.publish(orderer.next("one").serialized());
      node.publish(orderer.next("two").serialized());

      assertThat(List.of(delivered.take(), delivered.take())).containsExactly(1L, 2L);
    }
  }

  // ---- TransientStore

  /** Blocks that consist of one transaction ID. */
  private static final class TextFormat implements PrivateDataFormat {
    @Override
    public Optional<CollectionConfig> collection(Bytes configs, String name) {
      return Optional.empty();
    }

    @Override
    public List<String> txIds(Bytes block) {
      return List.of(block.toUtf8());
    }
  }

  @Test
  void decoratedTransientStoreLearnsOfEveryBlock() {
    Bytes bytes = Bytes.utf8("data");
    try (EmbeddedNode node = network.first().start();
        TransientStore store = MvTransientStore.open(directory.resolve("private"), 100_000);
        PrivateDataHandler handler =
            PrivateDataHandler.start(
                node.service(),
                network.keys().crypto().service(),
                decorated(TransientStore.class, store),
                new TextFormat(),
                10)) {
      store.put(
          CHANNEL,
          new PrivatePayload("secrets", "chaincode", "tx1", bytes, 5, bytes),
          new TransientStore.Lifetime(8, 0));

      handler.committed(CHANNEL, 7, Bytes.utf8("tx1"));
      await().atMost(TIMEOUT).until(() -> store.txIdAt(CHANNEL, 7, 0).isPresent());
    }
  }
}
