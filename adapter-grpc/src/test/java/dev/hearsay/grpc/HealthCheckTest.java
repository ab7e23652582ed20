// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static dev.hearsay.grpc.TestNodes.HOST;
import static dev.hearsay.grpc.TestNodes.awaitRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.EnvelopeOnlyCodec;
import dev.hearsay.testkit.contracts.TlsAuthority;
import dev.hearsay.wire.tls.TestAuthority.Issued;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gRPC and TCP transports neither report nor log a load balancer's health checks. */
@Timeout(300)
@Isolated("checks the log of the whole JVM")
class HealthCheckTest {

  @AutoClose private final TestNodes nodes = new TestNodes();
  @AutoClose private final CapturedLog log = new CapturedLog();
  private final List<CommStation> tcpNodes = new ArrayList<>();
  private final TlsAuthority ours;
  private final TlsAuthority theirs;
  private final SSLContext anonymous = SSLContext.getInstance("TLS");

  HealthCheckTest(@TempDir Path directory) throws Exception {
    ours = new TlsAuthority(directory, "ours");
    theirs = new TlsAuthority(directory, "theirs");
    anonymous.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
  }

  @AfterEach
  void closeTcpNodes() {
    tcpNodes.forEach(node -> node.comm().close());
  }

  @ParameterizedTest
  @ValueSource(strings = {"grpc", "tcp"})
  void checksOfANodeWithoutTlsAreIgnored(String transport) throws Exception {
    CommStation node = start(transport, null);

    check(node, socket -> {});

    start(transport, null).connect(1, node);
    assertThat(node.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(log.entries()).isEmpty();
  }

  /** The signature scheme ed25519 makes a gRPC node use the JDK's TLS instead of BoringSSL. */
  @ParameterizedTest
  @CsvSource({
    "grpc, TLSv1.3, ed25519",
    "grpc, TLSv1.2, ed25519",
    "grpc, TLSv1.3, rsa_pss_rsae_sha256",
    "grpc, TLSv1.2, rsa_pss_rsae_sha256",
    "grpc with optional certificates, TLSv1.3, ed25519",
    "tcp, TLSv1.3, ed25519",
    "tcp, TLSv1.2, ed25519"
  })
  @Tag("slow")
  void tlsChecksAreIgnoredButABadPeerIsReported(String transport, String version, String scheme)
      throws Exception {
    CommStation node = start(transport, ours.issue(HOST, ours));
    SSLParameters parameters = new SSLParameters(null, new String[] {version});
    parameters.setSignatureSchemes(new String[] {"ecdsa_secp256r1_sha256", scheme});

    check(node, socket -> {});
    check(node, socket -> sendHello(socket, parameters));
    check(
        node,
        socket -> {
          sendHello(socket, parameters);
          socket.shutdownOutput();
          socket.getInputStream().readAllBytes();
        });
    check(node, socket -> handshake(socket, parameters));
    start(transport, ours.issue(HOST, ours)).connect(1, node);
    assertThat(node.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(log.entries()).isEmpty();

    if (!transport.contains("optional")) {
      start(transport, theirs.issue(HOST, ours)).comm().dial(LinkId.outbound(1), node.endpoint());
      assertThat(awaitRefused(node).detail()).contains("not issued by a CA that this node trusts");
    }
  }

  @Test
  @Tag("slow")
  void clientThatStallsInTheTlsHandshakeOfGrpcIsReported() throws Exception {
    CommStation node =
        nodes.started(
            TestNodes.settings(tls(ours.issue(HOST, ours), new ClientAuth.HashOnly()))
                .withTimeouts(TestNodes.SHORT_ESTABLISHMENT));

    try (Socket socket = connect(node)) {
      sendHello(socket, new SSLParameters());

      assertThat(awaitRefused(node).reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
    }
  }

  private interface Check {
    void run(Socket socket) throws IOException;
  }

  /** Repeats a check, and alternately resets and closes its connection. */
  private static void check(CommStation node, Check check) throws IOException {
    for (int i = 0; i < 4; i++) {
      try (Socket socket = connect(node)) {
        socket.setSoLinger(i % 2 == 0, 0);
        check.run(socket);
      }
    }
  }

  private static Socket connect(CommStation node) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), node.endpoint().port());
  }

  private void sendHello(Socket socket, SSLParameters parameters) throws IOException {
    SSLEngine engine = anonymous.createSSLEngine();
    engine.setUseClientMode(true);
    engine.setSSLParameters(parameters);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    socket.getOutputStream().write(hello.array(), 0, hello.position());
  }

  private void handshake(Socket socket, SSLParameters parameters) throws IOException {
    SSLSocket tls = (SSLSocket) anonymous.getSocketFactory().createSocket(socket, HOST, 1, false);
    tls.setSSLParameters(parameters);
    try {
      tls.startHandshake();
    } catch (IOException e) {
      // Only with TLS 1.2 does the handshake wait for the server's verdict on the certificate.
      assertThat(parameters.getProtocols()).as("%s", e).containsExactly("TLSv1.2");
    }
  }

  private CommStation start(String transport, @Nullable TlsCredentials files) {
    if (transport.equals("tcp")) {
      StreamComm comm =
          new StreamComm(
              new TcpTransport(),
              HOST,
              0,
              files,
              new EnvelopeOnlyCodec(),
              StreamSettings.defaults());
      tcpNodes.add(CommStation.of(comm, () -> Endpoint.of(HOST, comm.port())).start());
      return tcpNodes.getLast();
    }
    ClientAuth clients =
        transport.equals("grpc") ? new ClientAuth.Required(List.of()) : new ClientAuth.HashOnly();
    return files == null ? nodes.startedPlaintext() : nodes.started(tls(files, clients));
  }

  private static TransportSecurity tls(TlsCredentials files, ClientAuth clients) {
    return TestNodes.tls(
        new Issued(files.certificate(), files.key()), files.roots(), clients, TlsVersion.values());
  }
}
