// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The routes for the live map of a finished simulation: the page and the complete timeline. */
public final class TimelineRoutes {
  private TimelineRoutes() {}

  /**
   * Returns the handlers by path.
   *
   * @param title the title of the map
   * @param length the recorded part of the simulation
   * @param observations the observations in chronological order
   */
  public static Map<String, HttpHandler> of(
      String title, Duration length, List<Observation> observations) {
    ObservationJson json = new ObservationJson(PkiId::toString);
    Map<String, HttpHandler> handlers = new TreeMap<>(MapPage.handlers());
    UUID run = UUID.randomUUID(); // Tells a page that a restarted server has another simulation.
    handlers.put("/network", ReadOnly.json(() -> network(title, length, run)));
    handlers.put(
        "/timeline",
        ReadOnly.json(() -> Map.of("events", observations.stream().map(json::of).toList())));
    return handlers;
  }

  private static Map<String, Object> network(String title, Duration length, UUID run) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("live", false);
    json.put("title", title);
    json.put("run", run.toString());
    json.put("begin", Instant.EPOCH.toString());
    json.put("now", 0);
    json.put("end", length.toMillis());
    json.put("last", 0);
    json.put("nodes", List.of());
    json.put("views", List.of());
    return json;
  }
}
