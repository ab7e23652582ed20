// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.net.BindAddress;
import dev.hearsay.net.http.OperationsServer;
import dev.hearsay.peer.admin.HttpAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations endpoint of a node's process. It serves {@code /healthz}, {@code /readyz}, {@code
 * /version}, {@code /logspec} and, if metrics are enabled, {@code /metrics}.
 *
 * <p>With TLS, log levels and metrics require a client certificate. Without TLS, any client that
 * can connect may read them, and only an endpoint on a loopback address lets clients change log
 * levels.
 */
public final class OperationsEndpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  /** A node that is busy for longer than this fails to send its heartbeats on time. */
  private static final Duration HEALTH_TIME_LIMIT = Duration.ofSeconds(5);

  private final OperationsServer server;

  private OperationsEndpoint(OperationsServer server) {
    this.server = server;
  }

  /**
   * Starts the endpoint. If the address cannot be used and metrics are disabled, this method logs a
   * warning instead of failing. Address conflicts are to be expected, because Fabric's sample
   * configuration gives all nodes on a machine the same address.
   *
   * @param metrics the handler for {@code /metrics}, which is used only if metrics are enabled
   * @param node supplies the current node, or empty if no node is running
   * @param signingProblem supplies the reason why the node cannot sign, or empty if it can
   * @param readinessProblems supplies the reasons why a healthy node is not ready
   * @return the endpoint, or empty if none is configured or its address cannot be used
   * @throws SetupException if metrics cannot be served
   * @throws dev.hearsay.domain.port.CommException if the TLS files cannot be used
   */
  public static Optional<OperationsEndpoint> start(
      OperationsSettings settings,
      ProcessInfo process,
      HttpHandler metrics,
      Supplier<Optional<GossipService>> node,
      Supplier<Optional<String>> signingProblem,
      Supplier<List<String>> readinessProblems) {
    if (!(settings.address() instanceof HttpAddress.On(ListenAddress listen, String key))) {
      return Optional.empty();
    }
    HttpsConfigurator tls = OperationsTls.configurator(settings.security());
    NodeHealth health = new NodeHealth(node, signingProblem, HEALTH_TIME_LIMIT);
    Map<String, HttpHandler> handlers = new HashMap<>();
    HttpHandler healthy = OperationsHandlers.check(() -> health.problem().stream().toList());
    HttpHandler live =
        OperationsHandlers.check(() -> health.problemExceptSigning().stream().toList());
    handlers.put(
        "/healthz",
        exchange -> (excludesSigning(exchange.getRequestURI()) ? live : healthy).handle(exchange));
    // Fabric has no readiness check. An unhealthy node is never ready.
    handlers.put(
        "/readyz",
        OperationsHandlers.check(
            () -> health.problem().map(List::of).orElseGet(readinessProblems)));
    handlers.put(
        "/version", exchange -> OperationsHandlers.sendVersion(exchange, process.version()));
    InetSocketAddress address = new InetSocketAddress(listen.host(), listen.port());
    HttpHandler logSpec = new LogSpecHandler(process.logLevels());
    boolean isLocal = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    handlers.put(
        "/logspec", tls != null || isLocal ? withCertificate(logSpec) : withoutPut(logSpec));
    if (settings.metrics()) {
      handlers.put("/metrics", withCertificate(metrics));
    }
    try {
      OperationsServer server =
          OperationsServer.start(address, tls, TIME_LIMIT, handlers, LOG::warn);
      return Optional.of(new OperationsEndpoint(server));
    } catch (IOException e) {
      if (settings.metrics()) {
        throw new SetupException(
            "%s: cannot serve metrics on %s (%s): choose another address, or port 0 for any free port"
                .formatted(key, listen, BindAddress.causeOf(e)),
            e);
      }
      LOG.warn(
          "{}: cannot listen on {} ({}), so the health and log level endpoints are unavailable",
          key,
          listen,
          BindAddress.causeOf(e));
      return Optional.empty();
    }
  }

  /** As in Kubernetes' own servers, the parameter can be repeated, and other values are ignored. */
  private static boolean excludesSigning(URI request) {
    String query = request.getRawQuery();
    return query != null && List.of(query.split("&", -1)).contains("exclude=signing");
  }

  private static HttpHandler withCertificate(HttpHandler handler) {
    return exchange -> {
      if (exchange instanceof HttpsExchange tls && !hasCertificate(tls)) {
        exchange.sendResponseHeaders(HTTP_UNAUTHORIZED, -1);
      } else {
        handler.handle(exchange);
      }
    };
  }

  private static HttpHandler withoutPut(HttpHandler handler) {
    return exchange -> {
      if (exchange.getRequestMethod().equals("PUT")) {
        JsonResponse.sendError(
            exchange,
            HTTP_FORBIDDEN,
            "other machines can reach this endpoint, so changing log levels requires"
                + " operations.tls.enabled; or run 'hearsay log' on the node's machine");
      } else {
        handler.handle(exchange);
      }
    };
  }

  private static boolean hasCertificate(HttpsExchange exchange) {
    try {
      return exchange.getSSLSession().getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException none) {
      return false;
    }
  }

  /** Returns the port on which the endpoint listens. */
  public int port() {
    return server.port();
  }

  @Override
  public void close() {
    server.close();
  }
}
