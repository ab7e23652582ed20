// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.socket.StreamComm;
import dev.hearsay.socket.StreamSettings;
import dev.hearsay.testkit.contracts.CommRecorder;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.EnvelopeOnlyCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node without TLS talks to clients and servers that write HTTP and WebSocket frames by hand. */
@Timeout(300)
class WebSocketChannelTest {

  private static final String HOST = "127.0.0.1";
  private static final String UPGRADE =
      """
      GET /gossip HTTP/1.1\r
      Host: node\r
      Upgrade: websocket\r
      Connection: Upgrade\r
      Sec-WebSocket-Version: 13\r
      Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
      \r
      """;

  private final CommRecorder recorder = new CommRecorder();

  @AutoClose
  private final StreamComm node =
      start(StreamSettings.defaults().with(values -> values.openTimeout = Duration.ofMinutes(3)));

  private StreamComm start(StreamSettings settings) {
    StreamComm comm =
        new StreamComm(
            new WebSocketTransport(Map.of()), HOST, 0, null, new EnvelopeOnlyCodec(), settings);
    comm.start(recorder);
    return comm;
  }

  @Test
  void streamMayBeSplitIntoFramesAnywhere() throws IOException {
    try (Socket client = upgradedClient()) {
      // The open frame 4f00000000, as a binary frame, an empty frame and a continuation frame.
      send(client, Bytes.hex("0282000000004f00" + "008000000000" + "808300000000000000"));

      assertThat(recorder.awaitInbound().info().remoteHost()).isEqualTo(HOST);
    }
  }

  @Test
  void clientThatFloodsPingsWithoutReadingIsDisconnected() throws IOException {
    Bytes pings = Bytes.hex(("89fd00000000" + "00".repeat(125)).repeat(1_000));
    try (Socket client = upgradedClient()) {
      assertThatIOException()
          .isThrownBy(() -> {
            for (int i = 0; i < 1_000; i++) {
              send(client, pings);
            }
          });

      assertThat(awaitRefused().detail()).contains("does not read");
    }
  }

  @Test
  void requestForAnotherPathGetsNotFound() throws IOException {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
      send(client, Bytes.utf8("GET / HTTP/1.1\r\nHost: node\r\n\r\n"));

      assertThat(client.getInputStream())
          .asString(StandardCharsets.UTF_8)
          .startsWith("HTTP/1.1 404");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "GET / HTTP/1.1\r\nHost: node\r\n\r\n",
        "GET /gossip HTTP/1.1\r\nHost: node\r\n\r\n",
        "HEAD /gossip HTTP/1.0\r\n\r\n",
        "OPTIONS / HTTP/1.0\r\n\r\n",
        UPGRADE
      })
  void healthCheckIsNotReported(String request) throws IOException {
    for (boolean waits : List.of(false, !request.isEmpty())) {
      for (boolean resets : List.of(true, false)) {
        try (Socket check = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
          check.setSoLinger(resets, 0);
          send(check, Bytes.utf8(request));
          if (waits) {
            skipHeader(check);
          }
        }
      }
    }

    try (Socket garbage = upgradedClient()) {
      send(garbage, Bytes.hex("828100000000ff"));

      assertThat(awaitRefused().detail()).contains("a different transport");
      assertThat(recorder.reports()).hasSize(1);
    }
  }

  @Test
  void clientThatStallsInTheUpgradeIsDisconnected() throws IOException {
    try (StreamComm quick =
            start(
                StreamSettings.defaults()
                    .with(values -> values.openTimeout = Duration.ofMillis(200)));
        Socket client = new Socket(InetAddress.getLoopbackAddress(), quick.port())) {
      send(client, Bytes.utf8("GET /gossip HTTP/1.1\r\n"));

      assertThat(awaitRefused().detail()).isEqualTo("timeout after 200 ms");
    }
  }

  @Test
  void dialReportsTheStatusWithWhichAProxyRefusesTheUpgrade() throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      node.dial(LinkId.outbound(1), Endpoint.of(HOST, proxy.getLocalPort()));
      try (Socket accepted = proxy.accept()) {
        skipHeader(accepted);
        send(accepted, Bytes.utf8("HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n"));

        assertThat(recorder.awaitDown(LinkId.outbound(1)).detail()).contains("502 Bad Gateway");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "peer0_org1:443, true, peer0_org1",
    "peer:80, false, peer",
    "peer:80, true, peer:80",
    "peer:443, false, peer:443",
    "peer:8443, true, peer:8443",
    "[2001:db8::443]:443, true, [2001:db8::443]",
    "[fe80::1%eth0]:7051, false, [fe80::1]:7051"
  })
  void hostHeaderHasThePortUnlessItIsTheDefault(String endpoint, boolean secure, String header) {
    assertThat(WebSocketTransport.hostHeader(new Endpoint(endpoint), secure)).isEqualTo(header);
  }

  @ParameterizedTest
  @ValueSource(strings = {"https", "0", "443,70000", "443 8443"})
  void invalidListOfTlsPortsIsRejected(String ports) {
    WebSocketTransport transport =
        new WebSocketTransport(Map.of("HEARSAY_WEBSOCKET_TLS_PORTS", ports));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> transport.dial(Endpoint.of(HOST, node.port())))
        .withMessageContaining("HEARSAY_WEBSOCKET_TLS_PORTS");
  }

  private Socket upgradedClient() throws IOException {
    Socket client = new Socket(InetAddress.getLoopbackAddress(), node.port());
    send(client, Bytes.utf8(UPGRADE));
    skipHeader(client);
    return client;
  }

  private static void skipHeader(Socket socket) throws IOException {
    StringBuilder header = new StringBuilder();
    while (header.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).as("after %s", header).isNotNegative();
      header.append((char) next);
    }
  }

  private static void send(Socket socket, Bytes bytes) throws IOException {
    socket.getOutputStream().write(bytes.toArray());
  }

  private CommReport.Refused awaitRefused() {
    return recorder.await(CommReport.Refused.class, _ -> true);
  }
}
