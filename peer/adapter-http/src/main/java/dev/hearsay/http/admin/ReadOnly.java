// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_OK;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.operations.JsonResponse;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A wrapper for read-only resources. */
final class ReadOnly {
  private ReadOnly() {}

  /** Wraps a handler so that methods other than GET and HEAD are rejected with status 405. */
  static HttpHandler of(HttpHandler handler) {
    return exchange -> {
      if (isRead(exchange)) {
        handler.handle(exchange);
      } else {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        sendError(exchange, HTTP_BAD_METHOD, "this resource is read-only");
      }
    };
  }

  static boolean isRead(HttpExchange exchange) {
    return Set.of("GET", "HEAD").contains(exchange.getRequestMethod());
  }

  /** Returns a handler that serves a JSON object. */
  static HttpHandler json(Supplier<Map<String, Object>> content) {
    return of(exchange -> JsonResponse.send(exchange, HTTP_OK, content.get()));
  }
}
