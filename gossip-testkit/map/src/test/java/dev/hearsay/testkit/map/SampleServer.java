// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import com.fasterxml.jackson.jr.ob.JSON;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serves the live map with a network that a test makes up. */
final class SampleServer implements AutoCloseable {
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Map<String, Object>> events = new ArrayList<>();
  private int disconnections;
  private volatile boolean isSuspended;
  private final HttpServer server;
  private volatile Map<String, Object> network = Map.of();
  private volatile List<Map<String, Object>> timeline = List.of();

  SampleServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(executor);
    server.createContext("/", exchange -> sendFile(exchange, "index.html"));
    server.createContext(
        "/map/", exchange -> sendFile(exchange, exchange.getRequestURI().getPath().substring(5)));
    server.createContext("/network", exchange -> sendJson(exchange, network));
    server.createContext("/timeline", exchange -> sendJson(exchange, Map.of("events", timeline)));
    server.createContext("/events", this::sendEvents);
    server.start();
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  /** Serves this state from now on, and ends the connection of a page that shows another one. */
  synchronized void show(SampleNetwork sample) {
    replace(sample);
    events.clear();
    disconnections++;
    notifyAll();
  }

  /** Serves this state to those who ask for it from now on. */
  void replace(SampleNetwork sample) {
    network = sample.network();
    timeline = sample.events();
  }

  /** Ends the connection of the page, and answers no more until there is another network. */
  synchronized void fail() {
    network = Map.of();
    disconnections++;
    notifyAll();
  }

  /** Sends an event to the page, or has it ready for one that connects later. */
  synchronized void send(Map<String, Object> event) {
    events.add(event);
    notifyAll();
  }

  /** Keeps the connection open, but stops or resumes the comments that are a sign of life. */
  void suspend(boolean isSuspended) {
    this.isSuspended = isSuspended;
  }

  /**
   * Returns the event at this index, an empty map if there is none within a second, or null if the
   * connection is to end.
   */
  private synchronized @Nullable Map<String, Object> next(int index, int connection)
      throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    while (connection == disconnections && index >= events.size() && System.nanoTime() - end < 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    if (connection != disconnections) {
      return null;
    }
    return index < events.size() ? events.get(index) : Map.of();
  }

  private synchronized int connection() {
    return disconnections;
  }

  private void sendEvents(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream body = exchange.getResponseBody()) {
      body.flush();
      int connection = connection();
      int sent = 0;
      for (var event = next(sent, connection); event != null; event = next(sent, connection)) {
        String text = isSuspended ? "" : ":\n\n";
        if (!event.isEmpty()) {
          sent++;
          text = "id: " + event.get("number") + "\ndata: " + JSON.std.asString(event) + "\n\n";
        }
        body.write(text.getBytes(StandardCharsets.UTF_8));
        body.flush();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private static void sendJson(HttpExchange exchange, Map<String, Object> value)
      throws IOException {
    if (value.isEmpty()) {
      sendStatus(exchange, 503);
      return;
    }
    send(exchange, "application/json", JSON.std.asBytes(value));
  }

  private static void sendFile(HttpExchange exchange, String name) throws IOException {
    try (InputStream file =
        SampleServer.class.getResourceAsStream("/dev/hearsay/http/map/" + name)) {
      if (file == null) {
        sendStatus(exchange, 404);
        return;
      }
      send(
          exchange,
          TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain"),
          file.readAllBytes());
    }
  }

  private static void sendStatus(HttpExchange exchange, int status) throws IOException {
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  private static void send(HttpExchange exchange, String type, byte[] content) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(200, content.length == 0 ? -1 : content.length);
    try (OutputStream body = exchange.getResponseBody()) {
      body.write(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
    executor.close();
  }
}
