// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class NodeWatcherTest {
  private static final byte[] NETWORK =
      """
      {"nodes": [{"id": "a"}], "views": [{"node": "a"}],
       "now": 900, "blocks": [{"block": 7, "millis": 200}]}
      """
          .getBytes(StandardCharsets.UTF_8);

  @Test
  void earlierBlocksArePassedOnAndANodeThatStopsIsReportedAsSilent()
      throws IOException, InterruptedException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/network",
        exchange -> {
          exchange.sendResponseHeaders(200, NETWORK.length);
          exchange.getResponseBody().write(NETWORK);
          exchange.close();
        });
    node.createContext(
        "/events",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().flush();
        });
    node.start();
    BlockingQueue<Map<String, Object>> events = new LinkedBlockingQueue<>();
    AdminClient client = new AdminClient(Endpoint.of("127.0.0.1", node.getAddress().getPort()));

    try (NodeWatcher watcher = new NodeWatcher("node:1", client)) {
      watcher.follow(events::add);
      assertThat(events.take()).containsEntry("block", 7).containsEntry("age", 700L);
      assertThat(events.take()).containsEntry("type", "lost");
      assertThat(watcher.network()).containsKey("views");

      node.stop(0);

      assertThat(events.take()).containsEntry("type", "lost");
      assertThat(watcher.network())
          .doesNotContainKey("views")
          .containsEntry("silent", List.of(Map.of("address", "node:1", "node", "a")));
    } finally {
      node.stop(0);
    }
  }
}
