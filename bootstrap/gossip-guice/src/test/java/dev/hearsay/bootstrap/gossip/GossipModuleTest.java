// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.CreationException;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.PrivateModule;
import com.google.inject.Provides;
import com.google.inject.ProvisionException;
import com.google.inject.Singleton;
import com.google.inject.Stage;
import com.google.inject.matcher.Matchers;
import com.google.inject.name.Named;
import com.google.inject.name.Names;
import com.google.inject.spi.ProvisionListener;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class GossipModuleTest extends Nodes {

  @Test
  void blockReachesAnotherOrganization() throws InterruptedException {
    GossipService first = start(module(0));
    GossipService other = start(moduleOfOrg2());

    assertBlockTravels(first, other, network.channel(CHANNEL, endpointOf(first)));
  }

  // ---- Starting without an injector

  @Test
  void eachStartCreatesAnotherNode() {
    GossipModule module = module(0);
    GossipService closed = module.start();
    GossipService first = closer.register(module.start());
    closed.close();

    awaitPeer(closer.register(module(1).bootstrap(endpointOf(first)).start()));
  }

  @Test
  void startAppliesTheOverrides() {
    CompletableFuture<GossipEvent> event = new CompletableFuture<>();
    GossipMetrics listener = event::complete;

    closer
        .register(module(0).start(binder -> binder.bind(GossipMetrics.class).toInstance(listener)))
        .joinChan(network.channel(CHANNEL));

    assertThat(event).succeedsWithin(TIMEOUT);
  }

  /** On the application's server, the node starts while the injector is being created. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failedStartThrowsTheCauseItself(boolean sharesServer, @TempDir Path empty) {
    GossipModule module = module(0, "127.0.0.1:1");
    if (sharesServer) {
      module.server(ServerBuilder.forPort(1));
    }
    Module noKeys =
        binder -> binder.bind(CryptoSettings.class).toInstance(CryptoSettings.of(empty, ORG));

    assertThatThrownBy(() -> module.start(noKeys))
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageStartingWith(empty.toString())
        .message()
        .hasLineCount(1);
  }

  @Test
  void guiceExplainsAnErrorInAnOverride() {
    assertThatThrownBy(() -> module(0).start(binder -> binder.bind(Compressor.class)))
        .isInstanceOf(CreationException.class)
        .hasMessageContaining("No implementation for Compressor");
  }

  // ---- Injectors

  private static void strict(Binder binder) {
    binder.requireExplicitBindings();
    binder.requireExactBindingAnnotations();
    binder.requireAtInjectOnConstructors();
    binder.disableCircularProxies();
  }

  private static Module privately(Module node, String name) {
    return new PrivateModule() {
      @Override
      protected void configure() {
        install(node);
        bind(named(name)).to(GossipService.class);
        expose(named(name));
      }
    };
  }

  private static Key<GossipService> named(String name) {
    return Key.get(GossipService.class, Names.named(name));
  }

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  void nodesInChildAndPrivateInjectorsAreIndependent(Stage stage) {
    for (Module rules : List.<Module>of(Modules.EMPTY_MODULE, GossipModuleTest::strict)) {
      Injector parent = Guice.createInjector(stage, rules);
      GossipService closed = start(parent.createChildInjector(module(0)));
      GossipService first = start(parent.createChildInjector(module(0)));
      Injector both =
          parent.createChildInjector(
              privately(module(0), "closed"),
              privately(module(1).bootstrap(endpointOf(first)), "second"));
      closed.close();
      both.getInstance(named("closed")).close();

      awaitPeer(closer.register(both.getInstance(named("second"))));
    }
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void moduleOfATestCanOverrideTheModuleOfAnApplication(@TempDir Path empty) {
    GossipService node = start(new GossipModule(ORG, empty, "production:1"), module(0));

    assertThat(endpointOf(node)).startsWith("127.0.0.1:");
  }

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  void fakeServiceNeedsNoFilesAndStartsNoThreads(Stage stage, @TempDir Path empty) {
    GossipService fake = start(module(0));
    GossipModule hosted = new GossipModule(ORG, empty, "a:1").server(ServerBuilder.forPort(1));
    Set<Class<?>> created = new HashSet<>();
    Module test =
        binder -> {
          binder.bind(GossipService.class).toInstance(fake);
          binder.bindListener(
              Matchers.any(),
              new ProvisionListener() {
                @Override
                public <T> void onProvision(ProvisionInvocation<T> provision) {
                  created.add(provision.getBinding().getKey().getTypeLiteral().getRawType());
                }
              });
        };

    for (Module module : List.of(new GossipModule(ORG, empty, ANY_PORT), hosted)) {
      assertThat(start(Guice.createInjector(stage, Modules.override(module).with(test))))
          .isSameAs(fake);
    }
    assertThat(created)
        .contains(GossipService.class)
        .doesNotContain(NodeRuntime.class, GrpcTransports.class, PrometheusGossipMetrics.class);
  }

  // ---- Ownership

  private static Set<Thread> hearsayThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("hearsay"))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @EnumSource(names = {"DEVELOPMENT", "PRODUCTION"})
  @Tag("slow")
  void closingTheNodesEndsAllThreadsThatTheModuleCreated(Stage stage) throws InterruptedException {
    Set<Thread> before = hearsayThreads();
    GossipService first = start(Guice.createInjector(stage, module(0)));
    GossipService second =
        start(Guice.createInjector(stage, module(1).bootstrap(endpointOf(first))));
    assertBlockTravels(first, second, network.channel(CHANNEL));
    assertThat(hearsayThreads()).anyMatch(thread -> thread.getName().contains("grpc"));

    first.close();
    second.close();

    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> assertThat(hearsayThreads()).isSubsetOf(before));
  }

  @Test
  @Tag("slow")
  void threadsThatTheApplicationBindsOutliveANode() throws InterruptedException {
    NodeRuntime runtime = closer.register(new NodeRuntime());
    GrpcTransports transports = closer.register(new GrpcTransports());
    Module shared =
        binder -> {
          binder.bind(NodeRuntime.class).toInstance(runtime);
          binder.bind(GrpcTransports.class).toInstance(transports);
        };
    start(module(0), shared).close();

    GossipService first = start(module(0), shared);
    GossipService second = start(module(1).bootstrap(endpointOf(first)), shared);

    assertBlockTravels(first, second, network.channel(CHANNEL));
  }

  @Test
  void failedStartReleasesThePortAndIsNotRetried() {
    Module broken =
        binder ->
            binder
                .bind(Compressor.class)
                .toProvider(() -> {
                  throw new IllegalStateException("no compressor");
                });
    Injector injector = Guice.createInjector(Modules.override(module(0)).with(broken));
    int port = injector.getInstance(GrpcComm.class).bind();

    assertThatThrownBy(() -> start(injector)).hasMessageContaining("no compressor");

    assertThat(endpointOf(start(module(0, "127.0.0.1:" + port)))).endsWith(":" + port);
    assertThatThrownBy(() -> start(injector))
        .hasMessageContainingAll("create a new injector", "no compressor");
  }

  @Test
  void adapterThatFailsBeforeTheNodeIsRequestedReleasesTheOtherResources(@TempDir Path empty) {
    Injector injector = Guice.createInjector(new GossipModule(ORG, empty, ANY_PORT));
    AtomicBoolean isClosed = new AtomicBoolean();
    AutoCloseable resource = () -> isClosed.set(true);
    var _ = injector.getInstance(NodeResources.class).add(() -> resource);

    assertThatThrownBy(() -> injector.getInstance(GrpcComm.class))
        .hasMessageContaining(empty.toString());

    assertThat(isClosed).isTrue();
  }

  @Test
  void failedStartClosesGrpcIfOnlyWrappersUseIt(@TempDir Path empty) {
    Module broken =
        binder -> {
          binder.bind(Comm.class).to(GrpcComm.class);
          binder.bind(TlsTrust.class).to(GrpcComm.class);
          binder.bind(CryptoSettings.class).toInstance(CryptoSettings.of(empty, ORG));
        };
    Injector injector =
        Guice.createInjector(Modules.override(module(0, "127.0.0.1:1")).with(broken));
    assertThatThrownBy(() -> start(injector)).hasMessageContaining(empty.toString());

    assertThatThrownBy(injector.getInstance(GrpcComm.class)::bind)
        .hasMessageContaining("this transport was closed");
  }

  /** {@code hearsay node} asks for the port of a node that may have failed in the meantime. */
  @Test
  void portIsStillKnownAfterTheNodeHasStopped() {
    Injector injector = Guice.createInjector(module(0));
    GossipService node = start(injector);
    node.close();

    assertThat(endpointOf(node))
        .endsWith(":" + injector.getInstance(TransportAdapter.class).port().getAsInt());
  }

  @Test
  void nothingIsCreatedForANodeThatCouldNotStart(@TempDir Path empty) {
    Injector injector = Guice.createInjector(new GossipModule(ORG, empty, ANY_PORT));
    assertThatThrownBy(() -> start(injector)).isInstanceOf(ProvisionException.class);

    assertThatThrownBy(() -> injector.getInstance(NodeRuntime.class))
        .hasMessageContaining("create a new injector");
  }

  /** The MSP directory is missing too, but keys in an HSM could take long to open. */
  @Test
  void errorNamesTheTlsFileThatIsMissing(@TempDir Path empty) {
    assertThatThrownBy(() -> start(new GossipModule(ORG, empty, ANY_PORT)))
        .hasMessageContaining(empty.resolve("tls").toString());
  }

  // ---- The application's server

  /** Links {@link GrpcComm} to a binding of the application. */
  private static final class OwnGrpc extends AbstractModule {
    @Override
    protected void configure() {
      bind(GrpcComm.class).to(Key.get(GrpcComm.class, Names.named("own")));
    }

    @Provides
    @Singleton
    @Named("own")
    GrpcComm grpc(GrpcSettings settings, GrpcTransports threads) {
      return new GrpcComm(settings, threads);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void peersReachTheNodeOnTheServerOfTheApplication(boolean bindsGrpc) throws IOException {
    int port = freePort();
    Path tls = network.peer(ORG, 0).resolve("tls");
    ServerCredentials credentials =
        TlsServerCredentials.newBuilder()
            .keyManager(tls.resolve("server.crt").toFile(), tls.resolve("server.key").toFile())
            .trustManager(tls.resolve("ca.crt").toFile())
            .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
            .build();
    var builder =
        NettyServerBuilder.forAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), credentials);

    // The server is built before anything has asked for the node.
    Injector injector =
        Guice.createInjector(
            Modules.override(module(0, "127.0.0.1:" + port).server(builder))
                .with(bindsGrpc ? new OwnGrpc() : Modules.EMPTY_MODULE));
    Server server = builder.build().start();
    closer.register(server::shutdownNow);
    GossipService hosted = start(injector);
    start(module(1).bootstrap(endpointOf(hosted)));

    awaitPeer(hosted);
    hosted.close();
    assertThat(server.isShutdown()).isFalse();
  }

  @Test
  void serverOfTheApplicationNeedsAKnownPort() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> module(0).server(ServerBuilder.forPort(0)))
        .withMessageContaining("specify the port");
  }
}
