// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.net.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.hearsay.net.BindAddress;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server for operators and monitoring systems. Stalled clients delay other clients only
 * briefly, and both the number and the duration of requests are limited. The server owns a few
 * threads and stops them when it is closed.
 *
 * <p>This class uses the JDK's HTTP server, whose other limits are set through system properties.
 * An application that accepts remote connections should set {@code jdk.httpserver.maxConnections}.
 * This class sets {@code sun.net.httpserver.nodelay} to {@code true} unless the application has
 * already set it, because each response would otherwise take 40 ms longer.
 */
public final class OperationsServer implements AutoCloseable {
  private static final String NO_DELAY = "sun.net.httpserver.nodelay";
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
  private static final byte[] NOT_FOUND =
      "404 page not found\n".getBytes(StandardCharsets.US_ASCII);
  private static final int WITHOUT_BODY = -1;

  private final HttpServer server;
  private final HttpExchangeExecutor threads;

  private OperationsServer(HttpServer server, HttpExchangeExecutor threads) {
    this.server = server;
    this.threads = threads;
  }

  /**
   * Starts a server.
   *
   * @param tls the TLS configuration, or null for plain HTTP
   * @param timeLimit the maximum time for reading a request, handling it and sending its response,
   *     after which the connection is closed. For an event stream, it is the maximum time between
   *     two flushes
   * @param handlers the handlers, keyed by path. A path that ends with a slash matches all paths
   *     below it, and any other path must match exactly. Unmatched requests receive a 404 response.
   *     Handlers are called concurrently and do not need to close the exchange
   * @param log receives the request and the exception if a handler has a bug
   * @throws IOException if the address cannot be bound
   */
  public static OperationsServer start(
      InetSocketAddress address,
      @Nullable HttpsConfigurator tls,
      Duration timeLimit,
      Map<String, HttpHandler> handlers,
      BiConsumer<String, Throwable> log)
      throws IOException {
    System.getProperties().putIfAbsent(NO_DELAY, "true");
    HttpServer server = create(BindAddress.of(address), tls);
    HttpExchangeExecutor threads = new HttpExchangeExecutor(timeLimit);
    server.setExecutor(threads);
    Map<String, HttpHandler> all = new HashMap<>(handlers);
    all.putIfAbsent("/", OperationsServer::notFound);
    all.forEach((path, handler) ->
        server.createContext(
            path, closing(path.endsWith("/") ? handler : exactly(path, handler), threads, log)));
    server.start();
    return new OperationsServer(server, threads);
  }

  private static HttpServer create(InetSocketAddress address, @Nullable HttpsConfigurator tls)
      throws IOException {
    if (tls == null) {
      return HttpServer.create(address, 0);
    }
    HttpsServer server = HttpsServer.create(address, 0);
    server.setHttpsConfigurator(tls);
    return server;
  }

  /** Restricts a handler to an exact path, because the JDK's server matches by prefix. */
  private static HttpHandler exactly(String path, HttpHandler handler) {
    return exchange -> {
      if (exchange.getRequestURI().getPath().equals(path)) {
        handler.handle(exchange);
      } else {
        notFound(exchange);
      }
    };
  }

  /**
   * Wraps a handler so that its exchanges are closed and its exceptions are caught. An uncaught
   * exception would close the connection without a response or a log entry.
   */
  private static HttpHandler closing(
      HttpHandler handler, HttpExchangeExecutor threads, BiConsumer<String, Throwable> log) {
    return exchange -> {
      try {
        threads.handling(exchange);
        handler.handle(exchange);
      } catch (RuntimeException bug) {
        log.accept(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " failed", bug);
        if (exchange.getResponseCode() == -1) {
          exchange.sendResponseHeaders(HttpURLConnection.HTTP_INTERNAL_ERROR, WITHOUT_BODY);
        }
      } finally {
        exchange.close();
      }
    };
  }

  private static void notFound(HttpExchange exchange) throws IOException {
    respond(exchange, HttpURLConnection.HTTP_NOT_FOUND, "text/plain; charset=utf-8", NOT_FOUND);
  }

  /** Sends a complete response, or only its headers if the request method is HEAD. */
  public static void respond(HttpExchange exchange, int status, String contentType, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", contentType);
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, WITHOUT_BODY);
    } else {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** Stops the server. Running exchanges have one second to finish. */
  @Override
  public void close() {
    threads.close(CLOSE_TIMEOUT);
    server.stop(0);
  }
}
