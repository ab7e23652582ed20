// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpExchange;
import dev.hearsay.net.http.OperationsServer;
import java.io.IOException;
import java.util.Map;

/** Utilities for sending JSON responses. */
public final class JsonResponse {

  private JsonResponse() {}

  /** Sends a JSON object, or only the headers in response to a HEAD request. */
  public static void send(HttpExchange exchange, int status, Map<String, Object> json)
      throws IOException {
    OperationsServer.respond(exchange, status, "application/json", JSON.std.asBytes(json));
  }

  /** Sends a JSON object with an {@code error} field. */
  public static void sendError(HttpExchange exchange, int status, String reason)
      throws IOException {
    send(exchange, status, Map.of("error", reason));
  }
}
