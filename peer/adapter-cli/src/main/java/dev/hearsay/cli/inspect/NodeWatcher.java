// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Fetches the state and events of a node in another process for the live map. A dedicated thread
 * streams the node's events until this object is closed, and keeps retrying while the node is
 * unresponsive.
 */
final class NodeWatcher implements AutoCloseable {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final AdminClient client;
  private final ExecutorService reader = Threads.pool("remote-node", 1);

  /** The last known state, which is empty until the first response. */
  private volatile Map<String, Object> network = Map.of();

  /** Creates a watcher that takes ownership of the client. */
  NodeWatcher(AdminClient client) {
    this.client = client;
  }

  /** Starts passing the node's events to a consumer. */
  void follow(Consumer<Map<String, Object>> events) {
    reader.execute(() -> {
      try {
        while (true) {
          followUntilGone(events);
          Thread.sleep(RETRY);
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void followUntilGone(Consumer<Map<String, Object>> events) throws InterruptedException {
    try {
      refresh();
      client.follow(events);
    } catch (AdminException gone) {
      // The map keeps the nodes, but not the view of a node that no longer responds.
      network = Map.of("nodes", network.getOrDefault("nodes", List.of()));
    }
  }

  /** Fetches the node's current state. */
  void refresh() throws InterruptedException {
    network = client.get("/network");
  }

  /** Returns the node's current state, or its last known state if it does not respond. */
  Map<String, Object> network() {
    try {
      refresh();
    } catch (AdminException gone) {
      // The next call tries again.
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
    return network;
  }

  @Override
  public void close() {
    reader.shutdownNow();
    client.close();
  }
}
