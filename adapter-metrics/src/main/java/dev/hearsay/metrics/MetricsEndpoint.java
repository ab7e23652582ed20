// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.net.BindAddress;
import dev.hearsay.net.http.OperationsServer;
import io.prometheus.metrics.exporter.common.PrometheusScrapeHandler;
import io.prometheus.metrics.exporter.httpserver.HttpExchangeAdapter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP server that exposes a node's metrics at {@code /metrics}. The server owns its threads and
 * stops them when it is closed.
 */
public final class MetricsEndpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);
  private static final String PATH = "/metrics";
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  private final OperationsServer server;

  private MetricsEndpoint(OperationsServer server) {
    this.server = server;
  }

  /**
   * Starts the server.
   *
   * @throws IOException if the address cannot be bound; the message is a single line
   */
  public static MetricsEndpoint start(
      PrometheusGossipMetrics metrics, MetricsEndpointSettings settings) throws IOException {
    try {
      return new MetricsEndpoint(
          OperationsServer.start(
              new InetSocketAddress(settings.host(), settings.port()),
              null,
              TIME_LIMIT,
              Map.of(PATH, handler(metrics)),
              LOG::warn));
    } catch (IOException e) {
      throw new IOException(
          "cannot serve metrics on %s (%s): choose another address, or port 0 for any free port"
              .formatted(
                  BindAddress.text(settings.host(), settings.port()), BindAddress.causeOf(e)),
          e);
    }
  }

  /** Returns a handler that serves the metrics, for applications that run their own HTTP server. */
  public static HttpHandler handler(PrometheusGossipMetrics metrics) {
    PrometheusScrapeHandler scrapes = new PrometheusScrapeHandler(metrics.registry());
    return exchange -> scrapes.handleRequest(new ScrapeExchange(exchange));
  }

  /**
   * An exchange that leaves I/O errors to the HTTP server, which closes the connection. The
   * Prometheus library would log an error for every scraper that disconnects.
   */
  private static final class ScrapeExchange extends HttpExchangeAdapter {
    ScrapeExchange(HttpExchange exchange) {
      super(exchange);
    }

    @Override
    public void handleException(IOException disconnected) throws IOException {
      throw disconnected;
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.port();
  }

  @Override
  public void close() {
    server.close();
  }
}
