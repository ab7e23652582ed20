// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NetworkReport;
import dev.hearsay.http.report.ObservedNodes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The routes for the live map of a running network: the page, the current state, and the event
 * stream.
 */
public final class MapRoutes {
  private MapRoutes() {}

  /**
   * Returns the handlers by path.
   *
   * @param title the title of the map
   * @param nodes the nodes in this process
   * @param feed the events of those nodes
   */
  public static Map<String, HttpHandler> of(String title, ObservedNodes nodes, EventFeed feed) {
    return of(title, nodes::report, new ObservationJson(nodes::nameOf), feed);
  }

  /**
   * Returns the handlers by path.
   *
   * @param title the title of the map
   * @param state supplies the current state of the network
   * @param json converts events to JSON
   * @param feed the events of the network
   */
  public static Map<String, HttpHandler> of(
      String title, Supplier<NetworkReport> state, ObservationJson json, EventFeed feed) {
    Map<String, HttpHandler> handlers = new TreeMap<>(MapPage.handlers());
    handlers.put("/network", ReadOnly.json(() -> network(title, state, json, feed)));
    handlers.put("/events", ReadOnly.of(new EventStream(feed, json)));
    return handlers;
  }

  private static Map<String, Object> network(
      String title, Supplier<NetworkReport> state, ObservationJson events, EventFeed feed) {
    // Read the last event number before reading the state. The client may then replay an event that
    // the state already reflects, but that is harmless.
    long last = feed.last();
    long now = feed.now();
    NetworkReport report = state.get();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("live", true);
    json.put("title", title);
    json.put("begin", feed.begin().toString());
    json.put("now", now);
    json.put("end", now);
    json.put("last", last);
    json.put("nodes", report.nodes());
    json.put("views", report.views());
    json.put("silent", report.silent());
    json.put("blocks", feed.latestBlocks().stream().map(events::of).toList());
    return json;
  }
}
