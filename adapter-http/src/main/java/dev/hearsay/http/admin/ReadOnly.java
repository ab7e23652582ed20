// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.operations.JsonResponse;
import java.net.HttpURLConnection;

/** Resources that can only be read. */
final class ReadOnly {
  private ReadOnly() {}

  /** Answers other methods than GET and HEAD with 405. */
  static HttpHandler of(HttpHandler handler) {
    return exchange -> {
      switch (exchange.getRequestMethod()) {
        case "GET", "HEAD" -> handler.handle(exchange);
        default -> {
          exchange.getResponseHeaders().set("Allow", "GET, HEAD");
          JsonResponse.sendError(
              exchange, HttpURLConnection.HTTP_BAD_METHOD, "this can only be read");
        }
      }
    };
  }
}
