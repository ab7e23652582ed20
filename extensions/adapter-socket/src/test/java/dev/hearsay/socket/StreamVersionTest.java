// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static dev.hearsay.socket.TestNodes.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.TlsAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the version negotiation against the exact bytes that other releases send and expect. */
@Timeout(300)
class StreamVersionTest {

  private static final String OPEN_VERSION_1 = "4f00000000";
  private static final LinkId INBOUND = LinkId.inbound(1);
  private static final LinkId OUTBOUND = LinkId.outbound(1);

  @AutoClose private final TestNodes nodes = new TestNodes();

  @AutoClose
  private final ServerSocket remote = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  StreamVersionTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(strings = {OPEN_VERSION_1, "4f00000001", "4f000000ff"})
  void offerOfAnyVersionOpensALinkWithVersion1(String offer) throws IOException {
    CommStation server = nodes.start(values -> {});
    Socket client = nodes.connect(server);

    send(client, offer);

    assertThat(firstFrame(client)).isEqualTo(OPEN_VERSION_1);
    server.recorder().awaitInbound();
    server.comm().request(INBOUND, 1);
    send(client, "4d000000080000000000000000");
    assertThat(server.recorder().awaitEnvelopes(INBOUND, 1))
        .containsExactly(Envelope.unsigned(Bytes.EMPTY));
  }

  @ParameterizedTest
  @ValueSource(strings = {"5000000000", "5000000001"})
  void pingOfAnyVersionIsAnsweredWithVersion1(String offer) throws IOException {
    Socket client = nodes.connect(nodes.start(values -> {}));

    send(client, offer);

    assertThat(firstFrame(client)).isEqualTo("5000000000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST / HTTP/1.1", "OPTIONS * HTTP/1.1", "PRI * HTTP/2.0"})
  void httpRequestIsNotMistakenForAnOffer(String request) throws IOException {
    CommStation server = nodes.start(values -> {});

    send(nodes.connect(server), Bytes.utf8(request).toHex());

    assertThat(TestNodes.awaitRefused(server).detail()).contains("a different transport");
  }

  /** Some older nodes refuse any other offer. */
  @Test
  void dialingNodeOffersVersion1() throws IOException {
    CommStation client = dial(nodes.start(values -> {}));

    try (Socket server = remote.accept()) {
      assertThat(firstFrame(server)).isEqualTo(OPEN_VERSION_1);
      send(server, OPEN_VERSION_1);

      assertThat(client.recorder().awaitDialled(OUTBOUND)).isTrue();
    }
  }

  @Test
  void dialingNodeReportsTheVersionThatTheOtherSideRequires() throws IOException {
    CommStation client = dial(nodes.start(values -> {}));

    try (Socket server = remote.accept()) {
      send(server, "4f00000002");

      assertThat(client.recorder().awaitDown(OUTBOUND).detail())
          .isEqualTo("the other side requires stream protocol version 3: upgrade this node");
    }
  }

  /** A gRPC server completes the TLS handshake, reads the offer, and closes the TCP socket. */
  @Test
  void tlsServerThatDisconnectsIsSuspectedOfAnotherTransport(@TempDir Path directory)
      throws IOException {
    TlsAuthority authority = new TlsAuthority(directory, "ca");
    TlsCredentials files = authority.issue(HOST, authority);
    CommStation client = dial(nodes.start(new TcpTransport(), files, values -> {}));

    try (Socket server = remote.accept()) {
      firstFrame(new StreamTls(files, List.of("TLSv1.3")).accept(server));
    }

    assertThat(client.recorder().awaitDown(OUTBOUND).detail())
        .contains("different transport", "gRPC")
        .as("the log adds a prefix and truncates the text at 200 characters")
        .hasSizeLessThanOrEqualTo(200 - "dial failed: ".length());
  }

  @Test
  void plaintextServerThatDisconnectsIsReportedAsSuch() throws IOException {
    CommStation client = dial(nodes.start(values -> {}));

    try (Socket server = remote.accept()) {
      firstFrame(server);
    }

    assertThat(client.recorder().awaitDown(OUTBOUND).detail())
        .isEqualTo("the other side closed the connection");
  }

  private CommStation dial(CommStation client) {
    client.comm().dial(OUTBOUND, Endpoint.of(HOST, remote.getLocalPort()));
    return client;
  }

  private static void send(Socket socket, String hex) throws IOException {
    socket.getOutputStream().write(Bytes.hex(hex).toArray());
  }

  private static String firstFrame(Socket socket) throws IOException {
    return Bytes.wrap(socket.getInputStream().readNBytes(5)).toHex();
  }
}
