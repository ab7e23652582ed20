// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator learns from a running node, by its commands and over HTTP. */
@Timeout(300)
@Tag("slow")
class AdminInterfaceTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir private static Path temporary;
  private static Endpoint admin = Endpoint.NONE;
  private static NodeFolder folder;
  private static String channel = "";
  private static String orderer = "";
  private static CommandInThread node;
  private static CommandInThread other;

  @BeforeAll
  static void startTwoNodes() {
    folder = new NodeFolder(temporary);
    admin = Endpoint.of("127.0.0.1", TestPorts.next());
    channel = folder.channel("mychannel");
    orderer = folder.ordererOrganization().toString();
    folder.with("peer.gossip.aliveTimeInterval", "200ms");
    folder.with("peer.gossip.aliveExpirationTimeout", "25s");
    folder.with("peer.gossip.reconnectInterval", "1s");
    folder.with("hearsay.adminAddress", admin.text());
    node = start(folder, "one.yaml");
    String first = folder.value("peer.gossip.endpoint");
    folder.configureSecondPeer();
    folder.with("peer.gossip.bootstrap", first).with("hearsay.adminAddress", "off");
    other = start(folder, "two.yaml");
    await().atMost(TIMEOUT).until(() -> hearsay("members").contains(" alive "));
  }

  private static CommandInThread start(NodeFolder folder, String file) {
    String config = folder.write(file).toString();
    CommandInThread started = new CommandInThread("node", "--config", config, "--channel", channel);
    started.awaitOutput("serving at");
    return started;
  }

  @AfterAll
  static void stop() {
    other.close();
    node.close();
  }

  /** What a command about the first node prints. */
  private static String hearsay(String command, String... args) {
    List<String> all = new ArrayList<>(List.of(command, "--admin", admin.text()));
    all.addAll(List.of(args));
    return Cli.run(all).text();
  }

  @Test
  @Tag("smoke")
  void commandsShowTheNodeAndWhatItKnows() {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(hearsay("status")).startsWith("peer0.org1 (").contains("1 alive, 0 dead"));
    assertThat(hearsay("members")).contains("peer1.org1", "Org1MSP");
    await().atMost(TIMEOUT).until(() -> hearsay("channels").contains("mychannel  peer1.org1"));
    assertThat(hearsay("channels")).contains("mychannel  (this node)");
    assertThat(hearsay("identities")).contains("peer0.org1", "peer1.org1");
    await().atMost(TIMEOUT).until(() -> hearsay("links").contains("peer1.org1"));
    assertThat(hearsay("why", "peer1.org1"))
        .startsWith("peer1.org1 (")
        .contains(" is alive since ", "connected", "learned");
  }

  @Test
  void stateIsJsonForPrograms() {
    assertThat(hearsay("members", "--json")).startsWith("{\"members\":[{\"name\":\"peer1.org1\"");
    assertThat(hearsay("members", "--json", temporary.resolve("members.json").toString()))
        .isEmpty();
    assertThat(temporary.resolve("members.json")).content().startsWith("{\"members\"");
  }

  @Test
  void logLevelChangesWhileTheNodeRuns() {
    String before = hearsay("log").strip();

    assertThat(hearsay("log", "gossip=error:warn")).contains("gossip=error");
    assertThat(hearsay("log", "loud")).contains("invalid logging specification 'loud'");
    assertThat(hearsay("log", before)).isEqualToIgnoringNewLines(before);
  }

  @Test
  void memberThatEndsIsDeadUntilItReturns() {
    other.close();
    await().atMost(TIMEOUT).until(() -> hearsay("why", "peer1.org1").contains(" is dead since "));
    assertThat(hearsay("why", "peer1.org1")).containsPattern("dead +(silent|unreachable)");

    other = start(folder, "two.yaml");
    await().atMost(TIMEOUT).until(() -> hearsay("why", "peer1.org1").contains(" is alive since "));
    assertThat(hearsay("why", "peer1.org1")).containsPattern("alive +resurrected");
    assertThat(hearsay("why", "nobody"))
        .contains("no other member has the name or ID prefix 'nobody'");
  }

  @Test
  void tailPrintsBlocksAsTheyCome() {
    try (CommandInThread tail = new CommandInThread("tail", "mychannel", "--admin", admin.text())) {
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            publish();
            return tail.out().contains(" bytes, published here");
          });
    }
    assertThat(hearsay("tail", "other")).contains("the node has not joined channel 'other'");
  }

  @Test
  @Tag("smoke")
  void mapShowsTheNetworkAndTheEventsOfANode() throws Exception {
    try (CommandInThread map = new CommandInThread("map", admin.text())) {
      map.awaitOutput("live map at ");
      URI page = URI.create(map.out().substring("live map at ".length()).strip());
      try (AdminClient client = new AdminClient(Endpoint.of(page.getHost(), page.getPort()))) {
        assertThat(client.get("/network").toString()).contains("peer0.org1", "peer1.org1");
        await()
            .atMost(TIMEOUT)
            .until(() -> {
              publish();
              return !"0".equals(String.valueOf(client.get("/network").get("last")));
            });
      }
    }
  }

  private static void publish() {
    assertThat(hearsay("publish", "--channel", "mychannel", "--orderer", orderer))
        .contains("1 block published");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /members, 200",
    "GET, /members/peer1.org1, 200",
    "GET, /members/x, 404",
    "POST, /members, 403",
    "GET, /events?after=x, 400",
    "GET, /, 200",
    "GET, /map/index.html, 200",
    "GET, /map/..%2Fpackage-info.class, 404",
    "GET, /elsewhere, 404"
  })
  void requestsAreAnsweredByMethodAndPath(String method, String path, int status) throws Exception {
    assertThat(status(method, path, "Accept", "*/*")).isEqualTo(status);
  }

  @Test
  void pagesOfTheInternetCannotReadIt() throws Exception {
    assertThat(status("GET", "/members", "Origin", "http://example.org")).isEqualTo(403);
    assertThat(status("GET", "/channels/mychannel", "Origin", "http://example.org")).isEqualTo(403);
    String refusal = answerForHost("example.org");
    assertThat(refusal).contains(" 403 ", "ssh -L " + admin.port() + ":127.0.0.1:" + admin.port());
    assertThat(answerForHost("localhost")).contains(" 200 ");
  }

  /** The server runs a limited number of requests, and ends a stream for a new one. */
  @Test
  void clientsThatDoNotReadTheirEventsDelayNobody() throws Exception {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < 150; i++) {
        Socket socket = new Socket(admin.host(), admin.port());
        sockets.add(socket);
        String request = "GET /events?after=0 HTTP/1.1\r\nHost: localhost\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      }

      assertThat(hearsay("members")).contains("peer1.org1");
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private static int status(String method, String path, String header, String value)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + admin + path))
              .method(method, HttpRequest.BodyPublishers.noBody())
              .header(header, value)
              .build();
      return client.send(request, BodyHandlers.discarding()).statusCode();
    }
  }

  /** The JDK's client does not permit another host. */
  private static String answerForHost(String host) throws IOException {
    try (Socket socket = new Socket(admin.host(), admin.port())) {
      String request = "GET /members HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      InputStream answer = socket.getInputStream();
      return new String(answer.readNBytes(1_000), StandardCharsets.US_ASCII);
    }
  }
}
