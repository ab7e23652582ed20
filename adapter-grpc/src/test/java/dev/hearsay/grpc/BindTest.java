// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.InternalChannelz;
import io.grpc.netty.shaded.io.netty.util.internal.InternalThreadLocalMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A node whose server is opened before the node is started. */
@Isolated("lists the gRPC servers of the whole JVM")
class BindTest {

  @AutoClose private final TestNodes nodes = new TestNodes();

  private static GrpcSettings on(int port) {
    return GrpcSettings.defaults(
        new Listen.OwnServer(TestNodes.HOST, port), new TransportSecurity.Plaintext());
  }

  @Test
  void portIsKnownBeforeTheStartAndStaysTheSame() {
    CommStation node = nodes.node(on(0));

    int port = TestNodes.grpc(node).bind();

    assertThat(port).isPositive().isEqualTo(TestNodes.grpc(node).port());
    assertThat(nodes.isAnswered(Endpoint.of(TestNodes.HOST, port))).isFalse();
    node.start();
    assertThat(node.endpoint().port()).isEqualTo(port);
    assertThat(TestNodes.grpc(node).bind()).isEqualTo(port);
    assertThat(nodes.isAnswered(Endpoint.of(TestNodes.HOST, port))).isTrue();
  }

  @Test
  void portIsFreeAgainIfTheNodeIsClosedInsteadOfStarted() {
    CommStation node = nodes.node(on(0));
    int port = TestNodes.grpc(node).bind();
    GrpcComm second = TestNodes.grpc(nodes.node(on(port)));
    assertThatThrownBy(second::bind)
        .isInstanceOf(CommException.class)
        .hasMessageContainingAll("cannot listen", ":" + port);

    node.comm().close();

    assertThat(second.bind()).isEqualTo(port);
    assertThatThrownBy(TestNodes.grpc(node)::bind)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
  }

  @Test
  void serverThatCannotBindIsNotRetained() {
    int port = TestNodes.grpc(nodes.node(on(0))).bind();
    GrpcComm second = TestNodes.grpc(nodes.node(on(port)));
    List<Long> before = serversKnownToGrpc();

    assertThatThrownBy(second::bind).isInstanceOf(CommException.class);

    assertThat(serversKnownToGrpc()).isSubsetOf(before);
  }

  private static List<Long> serversKnownToGrpc() {
    return InternalChannelz.instance().getServers(0, 10_000).servers.stream()
        .map(server -> server.getLogId().getId())
        .toList();
  }

  @Test
  void portIsFreeAgainIfTheClosingThreadIsInterrupted() {
    int port = 0;
    for (int round = 0; round < 20; round++) {
      GrpcComm comm = TestNodes.grpc(nodes.node(on(port)));
      port = comm.bind();

      Thread.currentThread().interrupt();
      comm.close();

      assertThat(Thread.interrupted()).isTrue();
      assertThat(canBind(port)).isTrue();
    }
  }

  private static boolean canBind(int port) {
    try (ServerSocket socket =
        new ServerSocket(port, 1, InetAddress.getAllByName(TestNodes.HOST)[0])) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  /** As in a servlet container, where threads live longer than the classes of a program. */
  @Test
  void threadThatOpensAServerOrClosesTheTransportsKeepsNothingOfThem() {
    GrpcTransports transports = new GrpcTransports(1);
    try (GrpcComm node = new GrpcComm(on(0), transports)) {
      node.bind();
      assertThat(InternalThreadLocalMap.getIfSet()).isNull();
    }

    transports.close();
    assertThat(InternalThreadLocalMap.getIfSet()).isNull();
  }

  @Test
  void nodeOnTheSharedServerHasNothingToBind() {
    GrpcComm comm =
        TestNodes.grpc(
            nodes.node(
                GrpcSettings.defaults(
                    new Listen.SharedServer(), new TransportSecurity.Plaintext())));

    assertThatThrownBy(comm::bind)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("application's server");
  }
}
