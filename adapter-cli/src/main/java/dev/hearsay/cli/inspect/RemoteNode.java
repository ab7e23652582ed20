// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import dev.hearsay.application.base.Pacer;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.report.EventFeed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A node in another process whose state and events appear on the live map. A dedicated thread
 * streams the node's events until this object is closed, and keeps retrying while the node is
 * unresponsive.
 */
final class RemoteNode implements AutoCloseable {
  private static final Set<String> OWN_FIELDS = Set.of("number", "millis");
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final AdminClient client;
  private final EventFeed feed;
  private final Thread reader = Thread.ofVirtual().name("remote-node").unstarted(this::follow);

  /** The last known state, which is empty until the first response. */
  private volatile JsonObject network = new JsonObject(Map.of());

  private volatile boolean responsive;

  /**
   * Starts following a node.
   *
   * @param client the client for the node, which is closed along with this object
   * @param feed the feed that receives the events
   */
  RemoteNode(AdminClient client, EventFeed feed) {
    this.client = client;
    this.feed = feed;
    reader.start();
  }

  private void follow() {
    try {
      while (true) {
        try {
          refresh();
          client.follow(this::forward);
        } catch (AdminException gone) {
          responsive = false;
          Pacer.pause(RETRY);
        }
      }
    } catch (InterruptedException closed) {
      // Let the thread exit.
    }
  }

  private void forward(Map<String, Object> event) {
    event.keySet().removeAll(OWN_FIELDS);
    feed.add(PkiId.NONE, new Observation.Forwarded(event));
  }

  /** Fetches the node's current state. */
  void refresh() throws InterruptedException {
    network = new JsonObject(client.get("/network"));
    responsive = true;
  }

  /** Returns the nodes that this node knows about. */
  List<JsonObject> nodes() {
    return network.objects("nodes");
  }

  /** Returns this node's views of the network, or an empty list while it is unresponsive. */
  List<JsonObject> views() {
    return responsive ? network.objects("views") : List.of();
  }

  @Override
  public void close() {
    reader.interrupt();
    client.close();
  }
}
