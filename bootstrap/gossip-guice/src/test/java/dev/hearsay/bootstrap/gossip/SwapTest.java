// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Level;
import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Stage;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import io.grpc.ServerBuilder;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Wraps and replaces single ports and whole adapters. */
@Timeout(300)
class SwapTest extends Nodes {

  /** Each port, and how an application gets the default adapter in order to wrap it. */
  private static final Map<Class<?>, Function<Injector, Object>> DEFAULTS =
      Map.ofEntries(
          Map.entry(Comm.class, injector -> injector.getInstance(GrpcComm.class)),
          Map.entry(TlsTrust.class, injector -> injector.getInstance(GrpcComm.class)),
          Map.entry(
              MessageCryptoService.class,
              injector -> injector.getInstance(BcCrypto.class).service()),
          Map.entry(
              SecurityAdvisor.class, injector -> injector.getInstance(BcCrypto.class).advisor()),
          Map.entry(
              ChannelConfigurations.class,
              injector -> injector.getInstance(BcCrypto.class).channels()),
          Map.entry(MessageCodec.class, injector -> new ProtobufCodec()),
          Map.entry(Compressor.class, injector -> new Deflate()),
          Map.entry(GossipMetrics.class, injector -> new PrometheusGossipMetrics()),
          Map.entry(
              StrategyProvider.class,
              injector -> NodeSettings.defaults().push().strategyProvider()),
          Map.entry(Randomness.class, injector -> loopOf(injector).randomness()),
          Map.entry(OffloadFactory.class, injector -> loopOf(injector).offload()),
          Map.entry(SchedulerFactory.class, injector -> loopOf(injector).timers()));

  private static LoopPorts loopOf(Injector injector) {
    return LoopPorts.defaults(injector.getInstance(NodeRuntime.class));
  }

  /** Binds a port to a wrapper that records that it has been called. */
  private static <T> void wrap(Binder binder, Class<T> port, Set<Class<?>> called) {
    Provider<Injector> injector = binder.getProvider(Injector.class);
    binder
        .bind(port)
        .toProvider(() -> {
          Object adapter = Objects.requireNonNull(DEFAULTS.get(port)).apply(injector.get());
          return proxy(
              port,
              (proxy, method, arguments) -> {
                called.add(port);
                return method.invoke(adapter, arguments);
              });
        });
  }

  private static <T> T proxy(Class<T> port, InvocationHandler handler) {
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  @Test
  void nodeUsesAWrapperOfEveryPort() throws InterruptedException {
    Set<Class<?>> called = ConcurrentHashMap.newKeySet();
    Module wrappers = binder -> DEFAULTS.keySet().forEach(port -> wrap(binder, port, called));
    GossipService first = start(module(0), wrappers);
    GossipService other = start(moduleOfOrg2(), wrappers);

    assertBlockTravels(first, other, network.channel(CHANNEL, endpointOf(first)));

    assertThat(called).containsExactlyInAnyOrderElementsOf(DEFAULTS.keySet());
  }

  // ---- Whole adapters

  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());

  private Module memoryTransport(String endpoint) {
    return binder ->
        binder.bind(Comm.class).toInstance(links.join(endpoint, Endpoint.parse(endpoint)));
  }

  private static void withoutTls(Binder binder) {
    binder.bind(TlsTrust.class).toInstance(TlsTrust.NONE);
  }

  @Test
  void replacedTransportCarriesBlocks() throws InterruptedException {
    GossipService first = start(module(0, "a:1"), memoryTransport("a:1"), SwapTest::withoutTls);
    GossipService second =
        start(module(1, "b:1").bootstrap("a:1"), memoryTransport("b:1"), SwapTest::withoutTls);

    assertBlockTravels(first, second, network.channel(CHANNEL));
  }

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  void replacedAdaptersNeedNoFiles(Stage stage, @TempDir Path empty) {
    BcCrypto other = Guice.createInjector(module(0)).getInstance(BcCrypto.class);
    Module crypto =
        binder -> {
          binder.bind(MessageCryptoService.class).toInstance(other.service());
          binder.bind(SecurityAdvisor.class).toInstance(other.advisor());
          binder.bind(ChannelConfigurations.class).toInstance(other.channels());
        };
    Module node =
        Modules.override(new GossipModule(ORG, empty, "a:1"))
            .with(memoryTransport("a:1"), SwapTest::withoutTls, crypto);

    assertThat(start(Guice.createInjector(stage, node)).selfMembershipInfo().pkiId())
        .isEqualTo(other.service().self().pkiId());
  }

  private TransportAdapter memoryAdapter(String endpoint) {
    return TransportAdapter.withoutTls(links.join(endpoint, Endpoint.parse(endpoint)), () -> 1);
  }

  /** Each call of an unscoped provider creates another adapter, which knows no channel. */
  private Module unscopedAdapters(int peer, String endpoint, Queue<Object> created) {
    return new AbstractModule() {
      @Provides
      TransportAdapter transport() {
        created.add(TransportAdapter.class);
        return memoryAdapter(endpoint);
      }

      @Provides
      CryptoAdapter crypto() {
        created.add(CryptoAdapter.class);
        return Guice.createInjector(module(peer)).getInstance(CryptoAdapter.class);
      }
    };
  }

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  void oneBindingReplacesAllPortsOfAnAdapterWithOneInstance(Stage stage, @TempDir Path empty)
      throws InterruptedException {
    Queue<Object> created = new ConcurrentLinkedQueue<>();
    Module withoutFiles =
        Modules.override(new GossipModule(ORG, empty, "a:1").settings(FAST))
            .with(unscopedAdapters(0, "a:1", created));
    GossipService first = start(Guice.createInjector(stage, withoutFiles));
    assertThat(created).containsExactly(TransportAdapter.class, CryptoAdapter.class);
    GossipService second =
        start(module(1, "b:1").bootstrap("a:1"), unscopedAdapters(1, "b:1", created));

    assertBlockTravels(second, first, network.channel(CHANNEL));
    assertThat(logged(Level.WARN)).isEmpty();
  }

  static final class Wrapper extends ForwardingComm {
    @Inject
    Wrapper(TransportAdapter transport) {
      super(transport.comm());
    }
  }

  private static TransportProvider provider(Function<ConfiguredNode, TransportAdapter> factory) {
    return new TransportProvider() {
      @Override
      public String name() {
        return "test";
      }

      @Override
      public TransportAdapter create(ConfiguredNode node) {
        return factory.apply(node);
      }
    };
  }

  @Test
  void replacedTransportCanBeWrapped() {
    Module memory = GossipModule.transport(provider(node -> memoryAdapter("a:1")));
    GossipService wrapped =
        start(
            Modules.override(module(0, "a:1")).with(memory),
            binder -> binder.bind(Comm.class).to(Wrapper.class));
    start(module(1, "b:1").bootstrap("a:1"), memoryTransport("b:1"), SwapTest::withoutTls);

    awaitPeer(wrapped);
    assertThat(logged(Level.INFO)).anyMatch(line -> line.contains(Wrapper.class.getName()));
  }

  @Test
  void wrapperThatWouldBringBackGrpcIsRefused() {
    Module wrapper = binder -> binder.bind(Comm.class).to(GrpcComm.class);
    Module memory = GossipModule.transport(provider(node -> memoryAdapter("a:1")));

    assertThatThrownBy(() -> start(module(0, "a:1"), memory, wrapper))
        .hasMessageContainingAll("Comm injects GrpcComm", "wrap(Comm.class");
  }

  /** The manual's wrapper for the default crypto adapter. */
  static final class BouncyCastleWrapper extends ForwardingCryptoService {
    @Inject
    BouncyCastleWrapper(BcCrypto bouncyCastle) {
      super(bouncyCastle.service());
    }
  }

  @Test
  void wrapperThatWouldBringBackBouncyCastleIsRefused() {
    Module mix =
        binder -> {
          binder.bind(CryptoAdapter.class).toInstance(keyless.newCrypto(new OrgId(ORG), "a"));
          binder.bind(MessageCryptoService.class).to(BouncyCastleWrapper.class);
        };

    assertThatThrownBy(() -> start(module(0), mix))
        .hasMessageContainingAll("injects BcCrypto", "wrap(MessageCryptoService.class");
  }

  private final KeylessAuthority keyless = new KeylessAuthority("swap");

  /** Returns a wrapper that adds its name to {@code calls} whenever it is called. */
  private static <T> UnaryOperator<T> noting(Class<T> port, String name, Collection<String> calls) {
    return adapter ->
        proxy(
            port,
            (proxy, method, arguments) -> {
              calls.add(name);
              return method.invoke(adapter, arguments);
            });
  }

  @Test
  void wrappersApplyToSwappedAdapters() throws InterruptedException {
    Set<String> calls = ConcurrentHashMap.newKeySet();
    GossipModule module =
        module(0, "a:1")
            .wrap(Comm.class, noting(Comm.class, "transport", calls))
            .wrap(MessageCryptoService.class, noting(MessageCryptoService.class, "crypto", calls));
    GossipService first =
        start(module, GossipModule.transport(provider(n -> memoryAdapter("a:1"))));
    GossipService second =
        start(
            module(1, "b:1").bootstrap("a:1"),
            GossipModule.transport(provider(n -> memoryAdapter("b:1"))));

    assertBlockTravels(first, second, network.channel(CHANNEL));

    assertThat(calls).containsExactlyInAnyOrder("transport", "crypto");
  }

  @Test
  void lastWrapperIsCalledFirst() {
    Queue<String> calls = new ConcurrentLinkedQueue<>();
    ServiceModule module =
        bareService("a:1")
            .transport(provider(node -> memoryAdapter("a:1")))
            .withoutTls()
            .wrap(SecurityAdvisor.class, noting(SecurityAdvisor.class, "inner", calls))
            .wrap(SecurityAdvisor.class, noting(SecurityAdvisor.class, "outer", calls));

    start(module, keylessCrypto("a"));

    assertThat(calls).startsWith("outer", "inner");
  }

  @Test
  void wrapperOfAnotherTypeIsRefused() {
    assertThatThrownBy(() -> module(0).wrap(StrictCryptoService.class, adapter -> adapter))
        .hasMessageContainingAll("StrictCryptoService cannot be wrapped", "MessageCryptoService");
  }

  private static ServiceModule bareService(String endpoint) {
    return new ServiceModule(endpoint).settings(NodeSettings.defaults().faster(10));
  }

  private Module keylessCrypto(String name) {
    return binder ->
        binder.bind(CryptoAdapter.class).toInstance(keyless.newCrypto(new OrgId(ORG), name));
  }

  @Test
  void providerBesideTheBareServiceGetsItsAddressAndTlsFiles() {
    Queue<ConfiguredNode> seen = new ConcurrentLinkedQueue<>();
    ServiceModule module =
        bareService("a:1")
            .listen("127.0.0.1:2")
            .tls(Path.of("own.crt"), Path.of("own.key"), Path.of("ca.crt"))
            .transport(
                provider(node -> {
                  seen.add(node);
                  return memoryAdapter("a:1");
                }));

    start(module, keylessCrypto("a"));

    ConfiguredNode node = seen.remove();
    assertThat(node.listenHost() + ":" + node.listenPort()).isEqualTo("127.0.0.1:2");
    assertThat(node.tls().orElseThrow().toString()).contains("own.crt", "own.key", "ca.crt");
  }

  @Test
  void providerBesideTheBareServiceNeedsADecisionAboutTls() {
    ServiceModule module = bareService("a:1").transport(provider(node -> memoryAdapter("a:1")));

    assertThatThrownBy(() -> start(module, keylessCrypto("a")))
        .hasMessageContainingAll("tls(certificate, key, authorities)", "withoutTls()");
  }

  @Test
  void providerCannotUseTheGrpcServerOfTheApplication() {
    GossipModule hosted = module(0, "a:1").server(ServerBuilder.forPort(1));
    Module memory = GossipModule.transport(provider(node -> memoryAdapter("a:1")));

    assertThatThrownBy(() -> start(hosted, memory))
        .hasMessageContaining("do not pass a gRPC server");
  }

  @Test
  void providerIsToldWhereToListen() {
    Queue<String> addresses = new ConcurrentLinkedQueue<>();
    TransportProvider provider =
        provider(node -> {
          addresses.add(node.listenHost() + ":" + node.listenPort());
          return memoryAdapter("a:1");
        });

    start(module(0, "a:1"), GossipModule.transport(provider)).close();
    GossipService node =
        start(module(0, "a:1").listen("127.0.0.1:2"), GossipModule.transport(provider));

    assertThat(addresses).containsExactly("0.0.0.0:1", "127.0.0.1:2");
    assertThat(endpointOf(node)).isEqualTo("a:1");
  }

  @Test
  void replacedTransportNeedsAKnownPort() {
    IntSupplier notStarted =
        () -> {
          throw new IllegalStateException("not started");
        };

    for (IntSupplier port : List.of(notStarted, () -> 0)) {
      var adapter = TransportAdapter.withoutTls(links.join("a"), port);
      assertThatThrownBy(() ->
              start(module(0), binder -> binder.bind(TransportAdapter.class).toInstance(adapter)))
          .hasMessageContaining("specify a port other than 0");
    }
  }

  @Test
  void freePortOfGrpcIsReportedIfBothTransportPortsAreReplaced() {
    start(module(0), memoryTransport("a:1"), SwapTest::withoutTls);

    assertThat(logged(Level.WARN))
        .singleElement(STRING)
        .contains("specify a port other than 0 unless your Comm and TlsTrust wrap GrpcComm");
  }

  @Test
  void replacedTransportIsClosedIfTheNodeCannotStart(@TempDir Path empty) {
    AtomicBoolean isClosed = new AtomicBoolean();
    Comm comm =
        new ForwardingComm(links.join("a", Endpoint.parse("a:1"))) {
          @Override
          public void close() {
            isClosed.set(true);
          }
        };
    TransportProvider provider =
        provider(node -> TransportAdapter.withoutTls(comm, node::listenPort));

    assertThatThrownBy(
            () -> start(new GossipModule(ORG, empty, "a:1"), GossipModule.transport(provider)))
        .hasMessageContaining(empty.resolve("msp").toString());
    assertThat(isClosed).isTrue();
  }

  @Test
  void transportOfAProviderIsClosedIfItsWrapperCannotBeCreated() {
    AtomicBoolean isClosed = new AtomicBoolean();
    Comm comm =
        new ForwardingComm(links.join("a", Endpoint.parse("a:1"))) {
          @Override
          public void close() {
            isClosed.set(true);
          }
        };
    TransportProvider provider =
        provider(node -> TransportAdapter.withoutTls(comm, node::listenPort));
    Module wrapper =
        binder -> {
          var adapter = binder.getProvider(TransportAdapter.class);
          binder
              .bind(Comm.class)
              .toProvider(() -> {
                throw new IllegalStateException("cannot wrap " + adapter.get());
              });
        };

    assertThatThrownBy(() ->
            start(
                Modules.override(module(0, "a:1")).with(GossipModule.transport(provider)), wrapper))
        .hasMessageContaining("cannot wrap");
    assertThat(isClosed).isTrue();
  }

  // ---- Metrics

  /** Reports one event like a component on top of gossip, and returns how often it was counted. */
  private double timesCounted(Module module) {
    Injector injector = Guice.createInjector(module);
    try (GossipService node = start(injector)) {
      node.metrics().on(EVENT);
    }
    return injector.getInstance(PrometheusGossipMetrics.class).registry().scrape().stream()
        .filter(metric -> metric.getMetadata().getName().contains("gossip_rejections"))
        .flatMap(metric -> metric.getDataPoints().stream())
        .mapToDouble(point -> ((CounterSnapshot.CounterDataPointSnapshot) point).getValue())
        .sum();
  }

  private static final GossipEvent EVENT =
      new GossipEvent.Rejected(Rejection.BAD_BLOCK, "peer", "test");

  @Test
  void addedListenerReceivesEventsAndSoDoesPrometheus() {
    Queue<GossipEvent> events = new ConcurrentLinkedQueue<>();

    assertThat(timesCounted(module(0).metrics(events::add))).isOne();
    assertThat(events).containsOnlyOnce(EVENT);
  }

  static final class InjectedWrapper implements GossipMetrics {
    private final Consumer<GossipEvent> target;

    @Inject
    InjectedWrapper(PrometheusGossipMetrics prometheus) {
      target = prometheus::on;
    }

    @Override
    public void on(GossipEvent event) {
      target.accept(event);
    }
  }

  @Test
  void wrappedPrometheusCountsAnEventOnce() {
    Module wrapper = binder -> binder.bind(GossipMetrics.class).to(InjectedWrapper.class);

    assertThat(timesCounted(Modules.override(module(0)).with(wrapper))).isOne();
  }
}
