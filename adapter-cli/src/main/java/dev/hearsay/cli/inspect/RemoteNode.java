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
 * A running node in another process, whose state and events the live map shows. Follows its events
 * in a thread of its own until it is closed, and tries again while the node does not respond.
 */
final class RemoteNode implements AutoCloseable {
  private static final Set<String> OWN_FIELDS = Set.of("number", "millis");
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final AdminClient client;
  private final EventFeed feed;
  private final Thread reader = Thread.ofVirtual().name("remote-node").unstarted(this::follow);

  /** The last state; empty before the first response. */
  private volatile JsonObject network = new JsonObject(Map.of());

  private volatile boolean responds;

  /**
   * Begins to follow a node.
   *
   * @param client closed with this
   * @param feed gets the events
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
          responds = false;
          Pacer.pause(RETRY);
        }
      }
    } catch (InterruptedException closed) {
      // ends the thread
    }
  }

  private void forward(Map<String, Object> event) {
    event.keySet().removeAll(OWN_FIELDS);
    feed.add(PkiId.NONE, new Observation.Forwarded(event));
  }

  /** Reads the state of the node again. */
  void refresh() throws InterruptedException {
    network = new JsonObject(client.get("/network"));
    responds = true;
  }

  /** The nodes that it knows. */
  List<JsonObject> nodes() {
    return network.objects("nodes");
  }

  /** What it knows; nothing while it does not respond. */
  List<JsonObject> views() {
    return responds ? network.objects("views") : List.of();
  }

  @Override
  public void close() {
    reader.interrupt();
    client.close();
  }
}
