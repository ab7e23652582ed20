// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Responds to requests as a Fabric peer does (settings §7). As in Fabric, the error format differs
 * from one path to another.
 */
final class OperationsHandlers {
  private static final int WITHOUT_BODY = -1;

  private final NodeHealth health;
  private final ProgramVersion version;

  OperationsHandlers(NodeHealth health, ProgramVersion version) {
    this.version = version;
    this.health = health;
  }

  /** Handles {@code /healthz}. */
  void health(HttpExchange exchange) throws IOException {
    if (!exchange.getRequestMethod().equals("GET")) {
      exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_METHOD, WITHOUT_BODY);
      return;
    }
    Optional<String> problem = health.problem();
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("status", problem.isEmpty() ? "OK" : "Service Unavailable");
    status.put("time", Instant.now().toString());
    problem.ifPresent(reason ->
        status.put("failed_checks", List.of(Map.of("component", "gossip", "reason", reason))));
    JsonResponse.send(
        exchange,
        problem.isEmpty() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
        status);
  }

  /**
   * Handles {@code /version}. Fields whose values are unknown are omitted, so the response from an
   * unpackaged build has no fields.
   */
  void version(HttpExchange exchange) throws IOException {
    if (exchange.getRequestMethod().equals("GET")) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("CommitSHA", version.commit());
      fields.put("Version", version.number());
      fields.values().removeIf(""::equals);
      JsonResponse.send(exchange, HttpURLConnection.HTTP_OK, fields);
    } else {
      JsonResponse.send(
          exchange, HttpURLConnection.HTTP_BAD_REQUEST, Map.of("Error", invalidMethod(exchange)));
    }
  }

  static String invalidMethod(HttpExchange exchange) {
    return "invalid request method: " + exchange.getRequestMethod();
  }
}
