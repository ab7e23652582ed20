// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What {@code hearsay map} needs from the composition root: a server for the live map. */
public interface MapHost {
  /**
   * Serves the live map to local clients.
   *
   * @param port the port, or 0 for any free port
   * @param networks supplies each node's current response to {@code GET /network}
   * @throws dev.hearsay.application.base.SetupException if the port is in use
   */
  Page serve(int port, String title, Supplier<List<Map<String, Object>>> networks);

  /** A live map that is being served. Thread-safe. */
  interface Page extends AutoCloseable {
    /** Returns the URL of the page. */
    String url();

    /** Shows an event from a node's response to {@code GET /events}. */
    void show(Map<String, Object> event);

    @Override
    void close();
  }
}
