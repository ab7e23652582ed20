// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_OK;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.http.report.EventFeed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Streams events as they happen, using Server-Sent Events. A slow client misses events and is
 * notified of the gap.
 */
final class EventStream implements HttpHandler {
  private static final Pattern AFTER = Pattern.compile("after=(\\d{1,18})");
  private static final int BATCH = 200;
  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * The number of polls without an event after which the stream sends comment lines. Sending the
   * comments reveals whether the client has disconnected, which keeps a dead connection from
   * counting toward the server's connection limit. Two comments are needed, because the operating
   * system always accepts the first write. The second write fails only if the client's machine
   * rejected the first.
   */
  private static final int SILENT_PAUSES = 10;

  private static final int COMMENTS = 2;

  private static final byte[] COMMENT = ":\n\n".getBytes(StandardCharsets.US_ASCII);

  private final EventFeed feed;
  private final ObservationJson json;

  EventStream(EventFeed feed, ObservationJson json) {
    this.feed = feed;
    this.json = json;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    OptionalLong after = firstNumber(exchange);
    if (after.isEmpty()) {
      sendError(exchange, HTTP_BAD_REQUEST, "use /events or /events?after=NUMBER");
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(HTTP_OK, -1);
      return;
    }
    exchange.sendResponseHeaders(HTTP_OK, 0);
    try {
      send(after.getAsLong(), exchange.getResponseBody());
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the number of the last event that the client has seen. If the client does not specify a
   * number, returns the number of the latest event.
   */
  private OptionalLong firstNumber(HttpExchange exchange) {
    String last = exchange.getRequestHeaders().getFirst("Last-Event-ID");
    String query = last == null ? exchange.getRequestURI().getRawQuery() : "after=" + last;
    if (query == null) {
      return OptionalLong.of(feed.last());
    }
    Matcher after = AFTER.matcher(query);
    return after.matches() ? OptionalLong.of(Long.parseLong(after.group(1))) : OptionalLong.empty();
  }

  /** Streams events until the client disconnects or the server closes the connection. */
  private void send(long after, OutputStream out) throws IOException, InterruptedException {
    long last = after;
    int pauses = 0;
    out.write(COMMENT);
    out.flush();
    while (true) {
      List<Observation> next = feed.after(last, BATCH);
      if (next.isEmpty()) {
        if (last > feed.last()) {
          // The client's event number is from an earlier process.
          send(out, feed.last(), Map.of("type", "lost"));
          last = feed.last();
        }
        pauses++;
        if (pauses % SILENT_PAUSES < COMMENTS) {
          out.write(COMMENT);
          out.flush();
        }
        Thread.sleep(PAUSE);
        continue;
      }
      if (next.getFirst().number() != last + 1) {
        send(out, next.getFirst().number() - 1, Map.of("type", "lost"));
      }
      for (Observation observation : next) {
        send(out, observation.number(), json.of(observation));
      }
      out.flush();
      last = next.getLast().number();
    }
  }

  private static void send(OutputStream out, long number, Map<String, Object> json)
      throws IOException {
    out.write(
        "id: %s\ndata: %s\n\n"
            .formatted(number, JSON.std.asString(json))
            .getBytes(StandardCharsets.UTF_8));
  }
}
