// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.inspect;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.client.JsonObject;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.LinkedHashMap;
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
  private static final Duration SILENCE = Duration.ofSeconds(5);

  /** Makes the pages fetch the current state again. */
  private static final Map<String, Object> LOST = Map.of("type", "lost");

  private final String address;
  private final AdminClient client;
  private final ExecutorService reader = Threads.pool("remote-node", 1);

  /** The last response to {@code GET /network}, which is empty until the first response. */
  private volatile Map<String, Object> network = Map.of();

  /** Set by each response, and cleared when an attempt to stream events has ended. */
  private volatile boolean responds;

  /** Creates a watcher that takes ownership of the client. */
  NodeWatcher(String address, AdminClient client) {
    this.address = address;
    this.client = client;
  }

  /**
   * Starts passing the node's events to a consumer. The consumer gets a {@code lost} event whenever
   * the node starts or stops responding.
   */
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
      client.follow(SILENCE, () -> catchUp(events), events);
    } catch (AdminException gone) {
      // The next attempt follows shortly.
    }
    if (responds) {
      responds = false;
      events.accept(LOST);
    }
  }

  /**
   * Passes on the blocks that arrived before the stream began. Each has its age in milliseconds,
   * because the node's times refer to its own start.
   */
  private void catchUp(Consumer<Map<String, Object>> events) {
    JsonObject state = new JsonObject(network());
    for (JsonObject block : state.objects("blocks")) {
      if (state.fields().get("now") instanceof Number now
          && block.fields().get("millis") instanceof Number arrival) {
        Map<String, Object> event = new LinkedHashMap<>(block.fields());
        event.put("age", now.longValue() - arrival.longValue());
        events.accept(event);
      }
    }
    events.accept(LOST);
  }

  /** Fetches the node's current state. */
  void refresh() throws InterruptedException {
    network = client.get("/network");
    responds = true;
  }

  /** Returns the node's current state, or a report that it does not respond. */
  Map<String, Object> network() {
    try {
      if (responds) {
        refresh();
        return network;
      }
    } catch (AdminException gone) {
      // The event stream is about to end as well.
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
    return silence();
  }

  /** Returns the descriptions that the node last reported, without its outdated view. */
  private Map<String, Object> silence() {
    JsonObject last = new JsonObject(network);
    Map<String, Object> silent = new LinkedHashMap<>(Map.of("address", address));
    last.objects("views").stream().limit(1).forEach(view -> silent.put("node", view.text("node")));
    return Map.of(
        "nodes", last.fields().getOrDefault("nodes", List.of()), "silent", List.of(silent));
  }

  @Override
  public void close() {
    reader.shutdownNow();
    client.close();
  }
}
