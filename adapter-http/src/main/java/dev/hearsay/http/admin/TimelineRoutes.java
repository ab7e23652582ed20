// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.operations.JsonResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The routes for the live map of a finished simulation: the page and the complete timeline. */
public final class TimelineRoutes {
  private final String title;
  private final Duration length;
  private final List<Observation> observations;

  private TimelineRoutes(String title, Duration length, List<Observation> observations) {
    this.title = title;
    this.length = length;
    this.observations = observations;
  }

  /**
   * Returns the handlers by path.
   *
   * @param title the title of the map
   * @param length the duration of the simulation
   * @param observations the observations in chronological order
   */
  public static Map<String, HttpHandler> of(
      String title, Duration length, List<Observation> observations) {
    TimelineRoutes routes = new TimelineRoutes(title, length, observations);
    Map<String, HttpHandler> handlers = new TreeMap<>(MapPage.handlers());
    handlers.put("/network", ReadOnly.of(routes::sendNetwork));
    handlers.put("/timeline", ReadOnly.of(routes::sendTimeline));
    return handlers;
  }

  private void sendNetwork(HttpExchange exchange) throws IOException {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("live", false);
    json.put("title", title);
    json.put("begin", Instant.EPOCH.toString());
    json.put("now", 0);
    json.put("end", length.toMillis());
    json.put("last", 0);
    json.put("nodes", List.of());
    json.put("views", List.of());
    JsonResponse.send(exchange, HttpURLConnection.HTTP_OK, json);
  }

  private void sendTimeline(HttpExchange exchange) throws IOException {
    ObservationJson json = new ObservationJson(PkiId::toString);
    JsonResponse.send(
        exchange,
        HttpURLConnection.HTTP_OK,
        Map.of("events", observations.stream().map(json::of).toList()));
  }
}
