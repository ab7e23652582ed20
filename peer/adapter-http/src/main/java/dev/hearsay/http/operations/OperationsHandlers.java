// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Responds to requests as a Fabric peer does (settings §7). As in Fabric, the error format differs
 * from one path to another.
 */
final class OperationsHandlers {
  private static final int WITHOUT_BODY = -1;

  private OperationsHandlers() {}

  /** Returns a handler for a health check, which supplies the reasons why it fails. */
  static HttpHandler check(Supplier<List<String>> problems) {
    return exchange -> {
      if (exchange.getRequestMethod().equals("GET")) {
        sendStatus(exchange, problems.get());
      } else {
        exchange.sendResponseHeaders(HTTP_BAD_METHOD, WITHOUT_BODY);
      }
    };
  }

  private static void sendStatus(HttpExchange exchange, List<String> problems) throws IOException {
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("status", problems.isEmpty() ? "OK" : "Service Unavailable");
    status.put("time", Instant.now().toString());
    if (!problems.isEmpty()) {
      status.put(
          "failed_checks",
          problems.stream()
              .map(reason -> Map.of("component", "gossip", "reason", reason))
              .toList());
    }
    JsonResponse.send(exchange, problems.isEmpty() ? HTTP_OK : HTTP_UNAVAILABLE, status);
  }

  /**
   * Handles {@code /version}. Fields whose values are unknown are omitted, so the response from an
   * unpackaged build has no fields.
   */
  static void sendVersion(HttpExchange exchange, ProgramVersion version) throws IOException {
    if (exchange.getRequestMethod().equals("GET")) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("CommitSHA", version.commit());
      fields.put("Version", version.number());
      fields.values().removeIf(""::equals);
      JsonResponse.send(exchange, HTTP_OK, fields);
    } else {
      JsonResponse.send(exchange, HTTP_BAD_REQUEST, Map.of("Error", invalidMethod(exchange)));
    }
  }

  static String invalidMethod(HttpExchange exchange) {
    return "invalid request method: " + exchange.getRequestMethod();
  }
}
