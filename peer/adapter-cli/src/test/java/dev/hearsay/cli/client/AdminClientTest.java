// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.net.http.AdminProof;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client of a server that does not answer as a node does. */
@Timeout(300)
@Tag("slow")
class AdminClientTest {
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofSeconds(30);

  private ServerSocket server;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private AdminClient client(Duration timeout) {
    return new AdminClient(Endpoint.of("127.0.0.1", server.getLocalPort()), timeout);
  }

  private void assertFails(
      Duration timeout, ThrowingConsumer<AdminClient> request, String message) {
    try (AdminClient client = client(timeout)) {
      assertThatThrownBy(() -> request.accept(client))
          .isInstanceOf(AdminException.class)
          .hasMessageContaining(message);
    }
  }

  /** What the server does after the request. */
  private interface Answer {
    void to(OutputStream out) throws IOException;
  }

  /** Answers the first connection, which stays open until the client closes it. */
  private void answer(Answer answer) {
    Thread.ofVirtual()
        .start(() -> {
          try (Socket socket = server.accept()) {
            answer.to(socket.getOutputStream());
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
          } catch (IOException gone) {
            // the client has read enough
          }
        });
  }

  private static Answer text(String text) {
    return out -> out.write(text.getBytes(StandardCharsets.US_ASCII));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "HTTP/1.1 200 OK\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 2000000000\r\n\r\n{\"id\":",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{\"id\"\r\n"
      })
  void answerThatStopsMidwayIsAnError(String begin) {
    answer(text(begin));

    assertFails(SHORT, client -> client.get("/node"), "did not respond within");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Content-Length: 9000000000000", "Connection: close"})
  void answerWithoutEndIsAnError(String header) {
    answer(out -> {
      text("HTTP/1.1 200 OK\r\n" + header + "\r\n\r\n").to(out);
      writeForever(out);
    });

    assertFails(LONG, client -> client.get("/node"), "more than 16777216 bytes");
  }

  private static void writeForever(OutputStream out) throws IOException {
    byte[] spaces = new byte[64 << 10];
    Arrays.fill(spaces, (byte) ' ');
    while (true) {
      out.write(spaces);
    }
  }

  @Test
  void eventsAreReadUntilTheNodeEndsTheStream() throws InterruptedException {
    answer(out -> {
      text("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n:\n\nid: 1\ndata: {\"a\":1}\n\n").to(out);
      text("id: 2\r\ndata: {\"a\":2}\r\n").to(out);
      out.close();
    });
    List<Map<String, Object>> events = new ArrayList<>();

    try (AdminClient client = client(LONG)) {
      client.follow(events::add);
    }

    assertThat(events).containsExactly(Map.of("a", 1), Map.of("a", 2));
  }

  @Test
  void eventWithoutEndIsAnError() {
    answer(out -> {
      text("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\ndata: ").to(out);
      writeForever(out);
    });

    assertFails(LONG, client -> client.follow(event -> {}), "more than 16777216 bytes");
  }

  @Test
  void streamOfEventsThatDoesNotBeginIsAnError() {
    answer(text(""));

    assertFails(SHORT, client -> client.follow(event -> {}), "did not respond within");
  }

  static List<String> malformedLedgers() {
    return List.of(
        "null",
        "<html>",
        "{}",
        "{\"height\":\"1\"}",
        "{\"height\":1,\"hash\":\"xyz\"}",
        "{\"a\":" + "[".repeat(100_000));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("malformedLedgers")
  void malformedResponseIsAnError(String body) {
    answer(text("HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body));

    assertFails(
        LONG, client -> client.ledger(ChannelId.of("mychannel")), "sent a malformed response");
  }

  @Test
  void eventThatIsNotAnObjectIsAnError() {
    answer(text("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\ndata: null\n"));

    assertFails(LONG, client -> client.follow(event -> {}), "sent a malformed response");
  }

  @Test
  void failureWithoutAMessageIsReportedWithItsStatus() {
    answer(text("HTTP/1.1 500 Internal Server Error\r\nContent-Length: 0\r\n\r\n"));

    assertFails(LONG, client -> client.leave(ChannelId.of("mychannel")), "failed with status 500");
  }

  @ParameterizedTest
  @ValueSource(ints = {409, 412, 503})
  void errorMessagesCannotControlTheTerminal(int status) {
    String body = "{\"error\":\"\\u001b[2Jcleared\"}";
    answer(
        text(
            "HTTP/1.1 %s No\r\nContent-Length: %s\r\n\r\n%s"
                .formatted(status, body.length(), body)));

    try (AdminClient client = client(LONG)) {
      assertThatThrownBy(() -> client.get("/node"))
          .hasMessageContaining("cleared")
          .hasMessageNotContaining("\u001b");
    }
  }

  /** A host name may resolve to another server later, which could then reuse the proof. */
  @Test
  void proofIsSentToAnIpAddressInsteadOfTheHostName(@TempDir Path directory) throws Exception {
    Path token = Files.write(directory.resolve("admin.token"), new byte[32]);
    List<String> hostsWithProof = new CopyOnWriteArrayList<>();
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (exchange.getRequestHeaders().containsKey(AdminProof.HEADER)) {
              hostsWithProof.add(exchange.getRequestHeaders().getFirst("Host"));
              exchange.sendResponseHeaders(200, -1);
            } else {
              exchange.sendResponseHeaders(403, 0);
              JSON.std.write(
                  Map.of(AdminProof.FILE_FIELD, token.toString()), exchange.getResponseBody());
            }
          }
        });
    node.start();
    int port = node.getAddress().getPort();

    try (AdminClient client = new AdminClient(Endpoint.of("localhost", port))) {
      assertThat(client.get("/node")).isEmpty();
    } finally {
      node.stop(0);
    }

    assertThat(hostsWithProof).containsExactly("127.0.0.1:" + port);
  }

  @Test
  @Tag("smoke")
  void onlyATokenFileIsRead(@TempDir Path directory) throws IOException {
    Path key = Files.write(directory.resolve("key"), new byte[32]);
    InetSocketAddress address = (InetSocketAddress) server.getLocalSocketAddress();

    assertThat(AdminProof.fromFile(key.toString(), address)).isEmpty();
  }

  @Test
  @Tag("smoke")
  void closedConnectionIsAnError() {
    answer(OutputStream::close);
    assertFails(
        LONG,
        client -> client.leave(ChannelId.of("mychannel")),
        "closed the connection without a response");
  }

  @Test
  void channelNameThatCannotBeInAUrlIsAnError() {
    assertFails(LONG, client -> client.ledger(ChannelId.of("my channel")), "is not a valid URL");
  }
}
