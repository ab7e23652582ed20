// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.pki.FailureText;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.OrdererRecorder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Every name has two addresses. The first one is broken, and gRPC retries it after a second. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class ConnectProgressTest {

  private static final InetAddress BROKEN = InetAddress.ofLiteral("127.0.0.2");
  private static final InetAddress WORKING = InetAddress.getLoopbackAddress();

  @TempDir private static Path folder;

  private final OrdererRecorder recorder = new OrdererRecorder();

  @AutoClose
  private final TestOrderers orderers =
      new TestOrderers(
          new TestAuthority(folder, "authority"),
          new GrpcTransports(
              2,
              10,
              host -> new InetAddress[] {BROKEN, WORKING},
              new ReceiveWindowTuner(0, System::nanoTime)));

  @Test
  void failureBehindAProxyIsNotBlamedOnItsBrokenAddress() throws IOException {
    try (ConnectProxy proxy = new ConnectProxy("200 OK");
        ServerSocket broken = listen(BROKEN, proxy.endpoint().port());
        ServerSocket server = listen(WORKING, 0)) {
      deliver(
          orderers.client(Map.of("HTTPS_PROXY", "gateway.example:" + broken.getLocalPort())),
          server);
      broken.accept().close();

      try (Socket tunnel = server.accept()) {
        broken.accept().close();
        tunnel.getOutputStream().write("this is not TLS".getBytes(StandardCharsets.US_ASCII));

        assertThat(recorder.awaitEnd(1).detail()).contains("TLS").doesNotContain("proxy");
      }
    }
  }

  @Test
  void retryOfABrokenAddressDoesNotHideAStalledHandshake() throws IOException {
    try (ServerSocket frozen = listen(WORKING, 0);
        ServerSocket broken = listen(BROKEN, frozen.getLocalPort())) {
      deliver(orderers.client(Duration.ofSeconds(4), Map.of()), frozen);

      Thread.ofVirtual().start(() -> closeEachConnection(broken));

      assertThat(recorder.awaitEnd(1).detail()).isEqualTo(FailureText.HANDSHAKE_TIMEOUT);
    }
  }

  private void deliver(GrpcOrdererClient client, ServerSocket server) {
    client.start(recorder);
    client.deliver(
        1,
        new Orderer(Endpoint.of("orderer.example", server.getLocalPort()), orderers.tlsRoots()),
        DeliverRequest.from(ChannelId.of(TestOrderers.CHANNEL), 0, Content.BLOCKS));
  }

  private static ServerSocket listen(InetAddress address, int port) throws IOException {
    ServerSocket socket = new ServerSocket(port, 10, address);
    socket.setSoTimeout(20_000);
    return socket;
  }

  private static void closeEachConnection(ServerSocket server) {
    try {
      while (true) {
        server.accept().close();
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }
}
