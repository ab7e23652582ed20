// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Guice;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Stage;
import com.google.inject.name.Names;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.FabricGossipApi;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.SigningService;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A binding of a port is used or refused, never ignored. */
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

  // ---- Bindings without an effect

  @ParameterizedTest
  @ValueSource(
      classes = {
        StrictCryptoService.class, SigningService.class, Scheduler.class, Offload.class,
        BlockReader.class, Ledger.class, DisseminationStrategy.class, TransportProvider.class,
        CryptoAdapter.class, TransportAdapter.class
      })
  void bindingThatTheNodeWouldIgnoreIsRefused(Class<?> port) {
    assertThatThrownBy(() -> start(module(0), binder -> bindUnused(binder, Key.get(port))))
        .hasMessageContaining("does not use the binding of " + port.getSimpleName() + ";")
        .hasMessageContaining("MessageCryptoService, OffloadFactory");
  }

  private static <T> void bindUnused(Binder binder, Key<T> key) {
    binder.bind(key).toProvider(() -> fail("%s was injected", key));
  }

  @Test
  void applicationMayBindAPortForItsOwnUse() {
    Module application =
        new AbstractModule() {
          @Override
          protected void configure() {
            bindUnused(binder(), Key.get(Ledger.class, Names.named("archive")));
            bindUnused(binder(), Key.get(BlockReader.class));
            bind(FabricGossipApi.class).to(GossipService.class);
          }

          @Provides
          Runnable export(Provider<BlockReader> blocks) {
            return blocks::get;
          }
        };

    assertThat(start(module(0), application).hasFailed()).isFalse();
  }

  // ---- Whole adapters

  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());

  private Module memoryTransport(String endpoint) {
    return binder ->
        binder.bind(Comm.class).toInstance(links.join(endpoint, Endpoint.parse(endpoint)));
  }

  private static void withoutTls(Binder binder) {
    binder.bind(TlsTrust.class).toInstance(certificates -> {});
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

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  void transportWithoutItsTlsTrustIsRefused(Stage stage) {
    Module half = Modules.override(module(0, "a:1")).with(memoryTransport("a:1"));

    assertThatThrownBy(() -> start(Guice.createInjector(stage, half)))
        .hasMessageContaining("bind TlsTrust too");
  }

  @Test
  void replacedTransportNeedsAKnownPort() {
    assertThatThrownBy(() -> start(module(0), memoryTransport("a:1"), SwapTest::withoutTls))
        .hasMessageContaining("specify a port other than 0");
  }

  @Test
  void transportOfAProviderIsClosedIfTheNodeCannotStart(@TempDir Path empty) {
    AtomicBoolean isClosed = new AtomicBoolean();
    TransportProvider provider =
        new TransportProvider() {
          @Override
          public String name() {
            return "memory";
          }

          @Override
          public TransportAdapter create(ConfiguredNode node) {
            Comm comm =
                new ForwardingComm(links.join("a", Endpoint.parse("a:1"))) {
                  @Override
                  public void close() {
                    isClosed.set(true);
                  }
                };
            return TransportAdapter.withoutTls(comm, node::listenPort);
          }
        };

    assertThatThrownBy(
            () -> start(new GossipModule(ORG, empty, "a:1"), GossipModule.transport(provider)))
        .hasMessageContaining(empty.resolve("msp").toString());
    assertThat(isClosed).isTrue();
  }

  @Test
  void cryptoServiceThatWouldNotLearnOfChannelsIsRefused() {
    BcCrypto other = Guice.createInjector(module(0)).getInstance(BcCrypto.class);

    assertThatThrownBy(() ->
            start(
                module(0),
                binder -> binder.bind(MessageCryptoService.class).toInstance(other.service())))
        .hasMessageContaining("bind SecurityAdvisor and ChannelConfigurations too");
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
