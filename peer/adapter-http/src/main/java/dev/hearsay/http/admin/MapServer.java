// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.net.http.OperationsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the live map of an in-process network to local clients only. */
public final class MapServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MapServer.class);
  private static final Duration TIME_LIMIT = Duration.ofSeconds(90);

  private final OperationsServer server;

  private MapServer(OperationsServer server) {
    this.server = server;
  }

  /**
   * Starts a server.
   *
   * @param port the port, or 0 for any free port
   * @param handlers the handlers by path
   * @throws SetupException if the port is in use
   */
  public static MapServer start(int port, Map<String, HttpHandler> handlers) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    Map<String, HttpHandler> local = new HashMap<>(handlers);
    local.replaceAll((path, handler) -> LocalRequests.only(handler));
    try {
      return new MapServer(OperationsServer.start(address, null, TIME_LIMIT, local, LOG::warn));
    } catch (IOException e) {
      throw new SetupException(
          "--web %s: cannot listen on this port (%s); specify another port, or omit it to use any free port"
              .formatted(port, e.getMessage()),
          e);
    }
  }

  /** Returns the URL of the page. */
  public String url() {
    return "http://127.0.0.1:%s/".formatted(server.port());
  }

  @Override
  public void close() {
    server.close();
  }
}
