// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose service runs on a server of the embedding program, beside other services. */
class EmbeddedServiceTest {

  private final TestNodes nodes = new TestNodes();
  private CommStation node;
  private Server server;
  private Endpoint endpoint;

  @BeforeEach
  void startServer() throws IOException {
    node =
        nodes.node(
            GrpcSettings.defaults(new Listen.SharedServer(), new TransportSecurity.Plaintext()));
    ServerBuilder<?> builder =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    server =
        TestNodes.grpc(node)
            .service()
            .addTo(builder)
            .addService(ServerServiceDefinition.builder("other.Service").build())
            .build()
            .start();
    endpoint = Endpoint.of(TestNodes.HOST, server.getPort());
  }

  @AfterEach
  void stopServer() {
    server.shutdownNow();
    nodes.close();
  }

  @Test
  void linkIsEstablishedOnTheSharedServer() {
    CommStation peer = nodes.startedPlaintext();
    node.start();

    peer.comm().dial(LinkId.outbound(1), endpoint);

    peer.recorder().awaitUp(LinkId.outbound(1));
    LinkId in = node.recorder().awaitInbound().link();
    node.comm().request(in, 1);
    peer.comm().write(LinkId.outbound(1), TestEnvelopes.ofBytes(3));
    node.recorder().awaitEnvelopes(in, 1);
  }

  @Test
  void pingIsAnsweredOnlyWhileTheNodeRuns() {
    assertThat(nodes.isAnswered(endpoint)).isFalse();
    node.start();
    assertThat(nodes.isAnswered(endpoint)).isTrue();
    node.comm().close();
    assertThat(nodes.isAnswered(endpoint)).isFalse();
  }

  @Test
  void closingTheNodeClosesItsLinksButNotTheServer() {
    CommStation peer = nodes.startedPlaintext();
    node.start();
    peer.comm().dial(LinkId.outbound(1), endpoint);
    peer.recorder().awaitUp(LinkId.outbound(1));
    node.recorder().awaitInbound();

    node.comm().close();

    assertThat(peer.recorder().awaitDown(LinkId.outbound(1)).detail()).contains("is stopping");
    assertThat(server.isShutdown()).isFalse();
  }

  @Test
  void serverShutsDownGracefullyOnceTheNodeIsClosed() throws InterruptedException {
    node.start();
    nodes.startedPlaintext().comm().dial(LinkId.outbound(1), endpoint);
    node.recorder().awaitInbound();

    node.comm().close();

    assertThat(server.shutdown().awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void nodeOnTheSharedServerHasNoPort() {
    node.start();

    assertThatThrownBy(() -> TestNodes.grpc(node).port())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("application's server");
  }
}
