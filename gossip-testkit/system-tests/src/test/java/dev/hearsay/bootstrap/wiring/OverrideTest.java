// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.Repository;
import dev.hearsay.bootstrap.gossip.GrpcModule;
import dev.hearsay.bootstrap.gossip.PrometheusModule;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.DeliveryClientSettings.OrdererOverride;
import dev.hearsay.peer.operate.PeerAdministration;
import dev.hearsay.peer.participation.JoinBlockSource;
import dev.hearsay.peer.participation.ParticipationStore;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.MemoryOrderers;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Replacing any port of a complete node is one {@code Modules.override}. */
@Timeout(300)
class OverrideTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  /** Each driven port of a node, with the type that Guice binds for it. */
  private static final List<Binding> PORTS =
      List.of(
          Binding.of(Comm.class),
          Binding.of(TlsTrust.class),
          Binding.of(MessageCodec.class),
          Binding.of(Compressor.class),
          Binding.of(MessageCryptoService.class),
          Binding.of(SecurityAdvisor.class),
          Binding.of(ChannelConfigurations.class),
          Binding.of(GossipMetrics.class),
          Binding.of(OrdererClient.class),
          Binding.of(BlockFormat.class),
          Binding.of(TransientStore.class),
          Binding.of(PrivateDataFormat.class),
          Binding.of(Randomness.class),
          new Binding(Ledger.class, LedgerStore.class),
          new Binding(BackfillableLedger.class, LedgerStore.class),
          new Binding(BlockReader.class, LedgerStore.class),
          new Binding(Offload.class, OffloadFactory.class),
          new Binding(Scheduler.class, SchedulerFactory.class));

  /** The ports that outlive a node. */
  private static final List<Binding> PROCESS_PORTS =
      List.of(Binding.of(JoinBlockSource.class), Binding.of(ParticipationStore.class));

  /** A port, and its binding: the port itself, or a factory for it. */
  record Binding(Class<?> port, Class<?> key) {
    static Binding of(Class<?> port) {
      return new Binding(port, port);
    }

    @Override
    public String toString() {
      return port.getSimpleName();
    }
  }

  @TempDir private static Path keys;
  private static NodeFolder network;
  private static ChannelFile genesis;

  @TempDir private Path ledgers;
  private final Closer closer = new Closer();
  private final NodeRuntime runtime = closer.register(new NodeRuntime());
  private final GrpcTransports transports = closer.register(new GrpcTransports());
  private BcCrypto crypto;
  private final MemoryOrderers orderers = new MemoryOrderers(Delivery.immediate());

  private final Endpoint orderer =
      orderers.configuration(orderers.add("localhost")).orderers().getFirst().endpoint();

  /** The interfaces whose methods the node has called on the replacement. */
  private final Set<Class<?>> called = ConcurrentHashMap.newKeySet();

  @BeforeAll
  static void generateKeys() {
    network = new NodeFolder(keys);
    genesis = network.channels(CHANNEL.toString()).getFirst();
  }

  @BeforeEach
  void openKeys() {
    crypto = keysOf(0);
  }

  private static BcCrypto keysOf(int peer) {
    return BcCrypto.open(
        CryptoSettings.of(network.peer(peer).mspFolder(), "Org1MSP"),
        SignatureProvider.select(ProviderPreference.AUTO),
        Instant.now());
  }

  @AfterEach
  void close() {
    closer.close();
  }

  /** {@code PortContractsTest} checks that the page lists every port of the domain. */
  @Test
  void everyDocumentedDrivenPortHasABinding() throws IOException {
    Injector node = Assembly.injector(node(Leadership.NONE));
    Injector process = Guice.createInjector(new ParticipationModule(ledgers, null, _ -> {}));

    Stream<String> bound =
        Stream.concat(PORTS.stream(), PROCESS_PORTS.stream()).map(Binding::toString);
    // An application passes its ChannelStore to follow().
    assertThat(Stream.concat(bound, Stream.of("ChannelStore")))
        .containsExactlyInAnyOrderElementsOf(documentedPorts("Driven"));
    assertThat(PORTS).allMatch(port -> node.getExistingBinding(Key.get(port.key())) != null);
    assertThat(PROCESS_PORTS)
        .allMatch(port -> process.getExistingBinding(Key.get(port.key())) != null);
  }

  @Test
  void anInjectorHasOneTransportAdapter() {
    Injector node = Assembly.injector(node(Leadership.NONE));

    assertThat(node.getInstance(TransportAdapter.class))
        .isSameAs(node.getInstance(TransportAdapter.class));
  }

  @Test
  void drivingPortsAreInterfacesUnlessTheyArePromisedAsClasses() throws IOException {
    List<Class<?>> driving =
        List.of(GossipService.class, NodeStartup.class, FullNode.class, PeerAdministration.class);

    assertThat(driving.stream().map(Class::getSimpleName))
        .containsExactlyInAnyOrderElementsOf(documentedPorts("Driving"));
    assertThat(driving.stream().filter(port -> !port.isInterface()).map(Class::getSimpleName))
        .containsExactly("NodeStartup", "FullNode");
  }

  /** Returns the names in the first column of the rows for one direction. */
  private static List<String> documentedPorts(String direction) throws IOException {
    return Files.readAllLines(Repository.file("docs/reference/ports.md")).stream()
        .filter(row -> row.contains("` | " + direction + " |"))
        .flatMap(row -> Stream.of(row.substring(1, row.indexOf('|', 1)).split(",")))
        .map(name -> name.replace("`", "").strip())
        .toList();
  }

  @ParameterizedTest
  @FieldSource("PORTS")
  @Tag("slow")
  void nodeUsesTheReplacement(Binding binding) {
    boolean isOrderer = binding.port() == OrdererClient.class;
    Object adapter =
        isOrderer
            ? orderers.newClient()
            : Assembly.injector(node(Leadership.NONE)).getInstance(binding.key());
    Module replacement = binder -> bindObserved(binder, binding.key(), adapter);

    Injector injector =
        Assembly.injector(
            Modules.override(node(isOrderer ? Leadership.STATIC : Leadership.NONE))
                .with(replacement));
    FullNode node = closer.register(injector.getInstance(NodeStartup.class).start());
    assertThat(node.publisher().publish(CHANNEL, firstBlock())).isEmpty();
    if (binding.port() == Compressor.class) {
      int port = injector.getInstance(TransportAdapter.class).port().getAsInt();
      fetchFirstBlock(
          new PeerAddress(crypto.service().self().pkiId(), Endpoint.of("127.0.0.1", port)));
    }
    await()
        .atMost(TIMEOUT)
        .until(() ->
            called.stream()
                .anyMatch(type ->
                    type.isAssignableFrom(binding.port())
                        && type.getName().startsWith("dev.hearsay")));
  }

  @Test
  void blockFromAReplacedOrdererClientEndsUpInAReplacedLedger() {
    SimulatedLedger ledger = new SimulatedLedger();
    Bytes block = firstBlock();
    orderers.append(CHANNEL, genesis.block());
    orderers.append(CHANNEL, block);

    start(
        Modules.override(node(Leadership.STATIC))
            .with(binder -> {
              binder.bind(OrdererClient.class).toInstance(orderers.newClient());
              binder.bind(LedgerStore.class).toInstance(_ -> ledger);
            }));

    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(ledger.read(1)).contains(block));
    assertThat(ledgers).isEmptyDirectory();
  }

  /** Starts and closes a node, and returns its warnings about the wiring. */
  private List<String> warningsWith(Module overrides) {
    try (LogCapture log = new LogCapture("hearsay.node")) {
      start(Modules.override(node(Leadership.NONE)).with(overrides)).close();
      return log.lines().stream()
          .filter(line ->
              line.startsWith("WARN") && Stream.of("binding", "wrap").anyMatch(line::contains))
          .toList();
    }
  }

  @Test
  void builtInAdaptersCauseNoWarning() {
    assertThat(warningsWith(Modules.EMPTY_MODULE)).isEmpty();
  }

  @Test
  void loopPortsMayBeReplacedTogether() {
    LoopPorts loop = Assembly.injector(node(Leadership.NONE)).getInstance(LoopPorts.class);

    assertThat(warningsWith(binder -> binder.bind(LoopPorts.class).toInstance(loop))).isEmpty();
  }

  @Test
  void bindingOfTheTransportAdapterReplacesGrpc() {
    Comm memory = new MemoryNetwork(Delivery.immediate()).join("node");
    TransportAdapter adapter = TransportAdapter.withoutTls(memory, () -> 1);
    Module swap = binder -> binder.bind(TransportAdapter.class).toInstance(adapter);

    NodePorts ports =
        Assembly.injector(Modules.override(node(Leadership.NONE)).with(swap))
            .getInstance(NodePorts.class);

    assertThat(ports.comm()).isSameAs(memory);
    assertThat(ports.tls()).isSameAs(adapter.trust());
    assertThat(warningsWith(swap)).isEmpty();
  }

  @Test
  void adaptersMayBeBoundInAParentInjector() {
    Comm memory = new MemoryNetwork(Delivery.immediate()).join("node");
    Injector parent =
        Guice.createInjector(
            binder -> binder.bind(CryptoAdapter.class).toInstance(crypto.adapter()),
            binder ->
                binder
                    .bind(TransportAdapter.class)
                    .toInstance(TransportAdapter.withoutTls(memory, () -> 1)));

    Injector child =
        parent.createChildInjector(node(Leadership.NONE, List.of(LedgerModule.none())));

    assertThat(child.getInstance(NodePorts.class).comm()).isSameAs(memory);
  }

  @Test
  void bindingOfALedgerIsReportedBecauseTheNodeNeedsALedgerStore() {
    assertThat(warningsWith(binder -> binder.bind(Ledger.class).toInstance(new SimulatedLedger())))
        .singleElement()
        .asString()
        .contains("does not use the binding of Ledger;", "LedgerStore");
  }

  @Test
  void adapterThatIsCreatedAtStartupFailsWithItsOwnException() {
    SetupException unusable = new SetupException("no orderer client today");
    Module broken =
        binder ->
            binder
                .bind(OrdererClient.class)
                .toProvider(() -> {
                  throw unusable;
                });

    assertThatThrownBy(() -> start(Modules.override(node(Leadership.STATIC)).with(broken)))
        .isSameAs(unusable);
  }

  @Test
  void errorInAnAdapterIsNotWrapped() {
    OutOfMemoryError full = new OutOfMemoryError("planted");
    Module broken =
        binder ->
            binder
                .bind(Comm.class)
                .toProvider(() -> {
                  throw full;
                });

    assertThatThrownBy(
            () -> Assembly.injector(Modules.override(node(Leadership.NONE)).with(broken)))
        .isSameAs(full);
  }

  @Test
  void unusableTransportIsReportedBeforeTheKeysAreOpened() {
    SetupException unusable = new SetupException("no certificate");
    Module transport =
        binder ->
            binder
                .bind(Comm.class)
                .toProvider(() -> {
                  throw unusable;
                });
    Module keysInAnHsm =
        binder -> binder.bind(CryptoAdapter.class).toProvider(() -> fail("the keys were opened"));

    assertThatThrownBy(() ->
            Assembly.injector(Modules.override(node(Leadership.NONE)).with(transport, keysInAnHsm)))
        .isSameAs(unusable);
  }

  /** A node with the adapters of {@code hearsay node}. */
  private Module node(Leadership leadership) {
    TransportSecurity security = new TransportSecurity.Plaintext();
    return node(
        leadership,
        List.of(
            binder -> {
              binder.bind(CryptoAdapter.class).toInstance(crypto.adapter());
              binder.install(new GrpcModule());
              binder
                  .bind(GrpcSettings.class)
                  .toInstance(
                      GrpcSettings.defaults(new Listen.OwnServer("127.0.0.1", 0), security));
              binder.bind(GrpcTransports.class).toInstance(transports);
            },
            new GrpcOrdererModule(GrpcOrdererSettings.defaults(security), transports),
            LedgerModule.inDirectory(ledgers),
            new PrivateDataModule(() -> new InMemoryTransientStore(1 << 20), 1000),
            new PrometheusModule()));
  }

  private Module node(Leadership leadership, List<Module> adapters) {
    DeliveryClientSettings delivery =
        new DeliveryClientSettings(
            leadership,
            ElectionSettings.defaults(),
            DeliverySettings.defaults(),
            List.of(new OrdererOverride(Endpoint.of("orderer0.orderer", 7050), orderer, List.of())),
            true);
    return new HearsayModule(
        new NodePlan(NodeSettings.defaults(), Endpoint.of("localhost", 7051), Endpoint.NONE),
        new StartupPlan(List.of(), closer.register(new ChannelManager(List.of(genesis))), delivery),
        runtime,
        adapters);
  }

  /** Starts a second node, because a node compresses blocks only for its peers. */
  private void fetchFirstBlock(PeerAddress source) {
    crypto = keysOf(1);
    GossipService peer =
        closer
            .register(
                Assembly.injector(node(Leadership.NONE))
                    .getInstance(NodeStartup.class)
                    .serve(GossipNode::new))
            .service();
    assertThat(
            ((CommitService) peer)
                .fetchBlocks(CHANNEL, source, new Content.RemoteStateRequest(1, 1)))
        .succeedsWithin(TIMEOUT);
  }

  private FullNode start(Module node) {
    return closer.register(Assembly.injector(node).getInstance(NodeStartup.class).start());
  }

  private static Bytes firstBlock() {
    return BlockMaker.open("OrdererMSP", network.orderer().resolveSibling(""), genesis.file())
        .next(20_000)
        .serialized();
  }

  private <T> void bindObserved(Binder binder, Class<T> key, Object adapter) {
    binder.bind(key).toInstance(observed(key, adapter));
  }

  /** Forwards to an adapter and records the calls, also on the ports that a factory creates. */
  private <T> T observed(Class<T> type, Object adapter) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              called.add(method.getDeclaringClass());
              try {
                Object result = method.invoke(adapter, arguments);
                Class<?> returned = method.getReturnType();
                return PORTS.stream().anyMatch(binding -> binding.port() == returned)
                    ? observed(returned, result)
                    : result;
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            }));
  }
}
