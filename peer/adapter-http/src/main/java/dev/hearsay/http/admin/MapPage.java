// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.map.Observation;
import dev.hearsay.net.http.OperationsServer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Serves the static files of the live map. The page does not load anything from other origins, and
 * its content security policy enforces this.
 */
final class MapPage {
  private static final String FILES = "/map/";
  private static final String FOLDER = "/dev/hearsay/http/map/";
  private static final Pattern NAME = Pattern.compile("[a-z-]+\\.(html|css|js|svg)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private MapPage() {}

  static Map<String, HttpHandler> handlers() {
    return Map.of(
        "/",
        ReadOnly.of(exchange ->
            send(exchange, exchange.getRequestURI().getPath().equals("/") ? "index.html" : "")),
        FILES,
        ReadOnly.of(exchange ->
            send(exchange, exchange.getRequestURI().getPath().substring(FILES.length()))));
  }

  private static void send(HttpExchange exchange, String name) throws IOException {
    Optional<byte[]> content = content(name);
    if (content.isEmpty()) {
      sendError(exchange, HTTP_NOT_FOUND, "no such resource");
      return;
    }
    Headers headers = exchange.getResponseHeaders();
    headers.set("Cache-Control", "no-cache");
    headers.set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'");
    headers.set("X-Content-Type-Options", "nosniff");
    String type = Objects.requireNonNull(TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
    OperationsServer.respond(exchange, HTTP_OK, type, content.get());
  }

  private static Optional<byte[]> content(String name) throws IOException {
    if (!NAME.matcher(name).matches()) {
      return Optional.empty();
    }
    try (InputStream file = Observation.class.getResourceAsStream(FOLDER + name)) {
      return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
    }
  }
}
