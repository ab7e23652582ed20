// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Stage;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcTransports;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
class GossipModuleTest extends Nodes {

  @Test
  void blockReachesAnotherOrganization() throws InterruptedException {
    GossipService first = start(module(0));
    GossipService other = start(moduleOfOrg2());

    assertBlockTravels(first, other, network.channel(CHANNEL, endpointOf(first)));
  }

  @Test
  void externalEndpointIsTheEndpointUnlessItIsSetOrHidden() {
    GossipService plain = start(module(0));

    assertThat(externalEndpointOf(plain)).isEqualTo(endpointOf(plain)).doesNotEndWith(":0");
    assertThat(externalEndpointOf(start(module(0).externalEndpoint("public:1"))))
        .isEqualTo("public:1");
    assertThat(externalEndpointOf(start(module(0).externalEndpoint("")))).isEmpty();
  }

  private static String externalEndpointOf(GossipService node) {
    return node.selfMembershipInfo().externalEndpoint().text();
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
  void errorNamesTheFileThatIsMissing(@TempDir Path empty) {
    assertThatThrownBy(() -> start(new GossipModule(ORG, empty, ANY_PORT)))
        .hasMessageContaining(empty.resolve("tls").toString());
  }

  // ---- The application's server

  @Test
  void peersReachTheNodeOnTheServerOfTheApplication() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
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
    Injector injector = Guice.createInjector(module(0, "127.0.0.1:" + port).server(builder));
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
