// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.net.ConnectionLimiter;
import dev.hearsay.net.RejectionListener;
import dev.hearsay.socket.StreamTransport.Connection;
import dev.hearsay.socket.StreamTransport.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/** Accepts a node's inbound connections, and closes those that exceed a connection limit. */
final class Acceptor {

  private static final int FIRST_DYNAMIC_PORT = 49_152;
  private static final int LAST_PORT = 65_535;
  private static final int RANDOM_PORT_ATTEMPTS = 50;

  /** How long to pause after an error such as too many open files. */
  private static final Duration PAUSE_AFTER_ERROR = Duration.ofMillis(50);

  private final Server server;
  private final int port;
  private final StreamSettings settings;
  private final ConnectionLimiter limiter;
  private final Thread thread;
  private volatile boolean closed;

  /**
   * Starts accepting connections.
   *
   * @param port the port, or 0 for any free port
   * @param handler serves a connection from the given host on a virtual thread of its own. The
   *     connection counts toward the limits until the handler returns
   * @throws CommException if the address cannot be used
   */
  static Acceptor start(
      StreamTransport transport,
      String host,
      int port,
      StreamSettings settings,
      RejectionListener rejections,
      BiConsumer<Connection, String> handler) {
    for (int attempt = 1; ; attempt++) {
      int chosen =
          port != 0 ? port : ThreadLocalRandom.current().nextInt(FIRST_DYNAMIC_PORT, LAST_PORT + 1);
      try {
        Server server = transport.listen(Endpoint.of(host, chosen));
        Acceptor acceptor = new Acceptor(server, chosen, settings, rejections, handler);
        acceptor.thread.start();
        return acceptor;
      } catch (IOException | RuntimeException e) {
        if (port != 0 || attempt == RANDOM_PORT_ATTEMPTS) {
          throw new CommException(
              "cannot listen on %s (%s): choose another address"
                  .formatted(Endpoint.of(host, port), Session.describe(e)),
              e);
        }
      }
    }
  }

  private Acceptor(
      Server server,
      int port,
      StreamSettings settings,
      RejectionListener rejections,
      BiConsumer<Connection, String> handler) {
    this.server = server;
    this.port = port;
    this.settings = settings;
    this.limiter =
        new ConnectionLimiter(settings.connections, settings.connectionsPerAddress, rejections);
    this.thread =
        Thread.ofVirtual().name("hearsay-stream-acceptor").unstarted(() -> acceptAll(handler));
  }

  int port() {
    return port;
  }

  private void acceptAll(BiConsumer<Connection, String> handler) {
    while (!closed) {
      try {
        admit(server.accept(), handler);
      } catch (IOException | RuntimeException e) {
        LockSupport.parkNanos(PAUSE_AFTER_ERROR.toNanos());
      }
    }
  }

  private void admit(Connection connection, BiConsumer<Connection, String> handler)
      throws IOException {
    String host =
        new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, connection.remoteAddress()).remoteHost();
    if (!limiter.admit(host)) {
      connection.bytes().close();
      return;
    }
    Thread.ofVirtual()
        .name("hearsay-stream-inbound")
        .start(() -> {
          try {
            handler.accept(connection, host);
          } finally {
            limiter.release(host);
          }
        });
  }

  /** Stops accepting connections and frees the address. Open connections are not affected. */
  void close() {
    closed = true;
    try {
      server.close();
    } catch (IOException alreadyBroken) {
      // The node is stopping, and a later start reports an address that is still in use.
    }
    thread.interrupt();
    try {
      // The JDK does not free the port until the thread that is blocked in accept has returned.
      thread.join(settings.closeTimeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
