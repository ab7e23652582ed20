// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_NOT_IMPLEMENTED;
import static java.net.HttpURLConnection.HTTP_NO_CONTENT;
import static java.net.HttpURLConnection.HTTP_OK;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports and changes the log levels of this process, as a Fabric peer does (settings §7). */
public final class LogSpecHandler implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final int MAX_SPEC_BYTES = 64 << 10;
  private static final int MAX_DEPTH = 50;

  private static final JSON PARSER =
      JSON.builder(
              JsonFactory.builder()
                  // Otherwise, the parser retains the field names of earlier inputs.
                  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .build())
          .build();

  private final @Nullable LogLevels levels;

  /** Creates a handler. If {@code levels} is null, the handler responds with status 501. */
  public LogSpecHandler(@Nullable LogLevels levels) {
    this.levels = levels;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    if (levels == null) {
      sendError(
          exchange,
          HTTP_NOT_IMPLEMENTED,
          "this node runs without Logback, so its log levels cannot be shown or changed");
      return;
    }
    switch (exchange.getRequestMethod()) {
      case "GET" -> JsonResponse.send(exchange, HTTP_OK, Map.of("spec", levels.spec()));
      case "PUT" -> setLogSpec(exchange, levels);
      default -> sendError(exchange, HTTP_BAD_REQUEST, OperationsHandlers.invalidMethod(exchange));
    }
  }

  private static void setLogSpec(HttpExchange exchange, LogLevels levels) throws IOException {
    byte[] body = exchange.getRequestBody().readNBytes(MAX_SPEC_BYTES + 1);
    try {
      if (body.length > MAX_SPEC_BYTES) {
        throw new IllegalArgumentException(
            "the request is larger than " + MAX_SPEC_BYTES + " bytes");
      }
      levels.activate(specIn(new String(body, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException malformed) {
      sendError(exchange, HTTP_BAD_REQUEST, String.valueOf(malformed.getMessage()));
      return;
    }
    LOG.info(
        "log levels set to {} by {}",
        levels.spec(),
        exchange.getRemoteAddress().getAddress().getHostAddress());
    exchange.sendResponseHeaders(HTTP_NO_CONTENT, -1);
  }

  /**
   * Returns the {@code spec} field of a JSON object, matched case-insensitively, or an empty string
   * if it is missing.
   *
   * @throws IllegalArgumentException if the text is not such an object; the message is one line
   */
  public static String specIn(String json) {
    Object spec =
        fieldsOf(json).entrySet().stream()
            .filter(field -> field.getKey().equalsIgnoreCase("spec"))
            .map(Map.Entry::getValue)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("");
    if (spec instanceof String text) {
      return text;
    }
    throw new IllegalArgumentException("spec is " + spec + ", not a string");
  }

  private static Map<String, Object> fieldsOf(String json) {
    try {
      return Optional.ofNullable(PARSER.mapFrom(json))
          .orElseThrow(() -> new IllegalArgumentException("not a JSON object: null"));
    } catch (IOException malformed) {
      String reason = String.valueOf(malformed.getMessage()).lines().findFirst().orElse("");
      throw new IllegalArgumentException("not a JSON object: " + reason, malformed);
    }
  }
}
