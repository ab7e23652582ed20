// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.lab.BcCryptoSource;
import dev.hearsay.bootstrap.lab.GrpcLinks;
import dev.hearsay.bootstrap.lab.LocalWiring;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.net.http.OperationsServer;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import dev.hearsay.testkit.map.Chromium;
import dev.hearsay.testkit.map.WithChromium;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A map that is opened late shows the same state as one that has been open all along. */
@WithChromium
@Tag("slow")
class LateMapTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration TIME_LIMIT = Duration.ofSeconds(3);
  private static final String OBSERVER = "peer0.org1";

  /** What a page shows, except for the path of the last block, which a late page has not seen. */
  private static final String STATE =
      """
      [...document.getElementById('nodes').rows]
          .map(({ cells }) => [0, 1, 2, 4].map((i) => cells[i].textContent).join(' '))
          .concat(['viewer-text', 'unusual', 'links'].map((id) => document.getElementById(id).textContent))
          .join('\\n')
      """;

  @Test
  void nodesStopJoinAndRejectWhileTheStreamOutlastsTheTimeLimit() throws IOException {
    EventFeed feed = new EventFeed(10_000);
    NetworkPlan plan = NetworkPlan.uniform(1, 4, NodeSettings.defaults().faster(2));
    LocalWiring wiring = new LocalWiring(new GrpcLinks(), new BcCryptoSource());
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (LocalNetwork network = new LocalNetwork(plan, wiring, slot -> List.of(), feed);
        OperationsServer server =
            OperationsServer.start(
                address,
                null,
                TIME_LIMIT,
                MapRoutes.of("demo", network.observed(), feed),
                (request, failure) -> {});
        Chromium early = new Chromium();
        Chromium late = new Chromium()) {
      URI map = URI.create("http://127.0.0.1:" + server.port() + "/");
      early.open(map);
      early.awaitText("connection", "Live");
      long opened = feed.now();
      early.evaluate(
          "window.changes = 0; new MutationObserver(() => changes++).observe(connection, {"
              + " childList: true })");

      long _ = network.start();
      await().atMost(TIMEOUT).until(() -> network.channelProgress().isComplete());
      network.kill("peer1.org1");
      network.kill("peer2.org1");
      network.start("peer2.org1");
      sendPlainHttp(network);
      sendPlainHttp(network);
      await().atMost(TIMEOUT).until(() -> feed.now() - opened > 2 * TIME_LIMIT.toMillis());
      await().atMost(TIMEOUT).until(() -> network.membershipProgress().isComplete());
      late.open(map);

      assertSameState(early, late, "3 running, 1 stopped");
      for (Chromium page : List.of(early, late)) {
        page.evaluate("location.hash = '#node=" + OBSERVER + "'");
      }
      assertSameState(early, late, "peer1.org1 dead: ", "from 127.0.0.1");
      assertThat(early.evaluate("changes")).as("changes of the connection's status").isEqualTo(0);
    }
  }

  private static void sendPlainHttp(LocalNetwork network) throws IOException {
    int port = network.node(OBSERVER).orElseThrow().slot().internalEndpoint().port();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      socket.getInputStream().read();
    }
  }

  private static void assertSameState(Chromium early, Chromium late, String... expected) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(String.valueOf(late.evaluate(STATE)))
                .contains(expected)
                .isEqualTo(early.evaluate(STATE)));
  }
}
