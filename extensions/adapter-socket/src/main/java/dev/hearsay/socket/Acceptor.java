// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.net.ConnectionLimiter;
import dev.hearsay.net.RejectionListener;
import dev.hearsay.pki.FailureText;
import dev.hearsay.socket.StreamTransport.Connection;
import dev.hearsay.socket.StreamTransport.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a node's inbound connections, and closes those that exceed a connection limit. A server
 * that keeps failing is replaced, because some never recover, such as a broker's subscription.
 */
final class Acceptor {

  private static final int FIRST_DYNAMIC_PORT = 49_152;
  private static final int LAST_PORT = 65_535;
  private static final int RANDOM_PORT_ATTEMPTS = 50;

  /** How long to pause after an error such as too many open files. */
  private static final Duration PAUSE_AFTER_ERROR = Duration.ofMillis(50);

  private static final int FAILURES_BEFORE_RESTART = 5;
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

  private final StreamTransport transport;
  private final Endpoint address;
  private final int port;

  /** Null between two servers. The thread that removes a server closes it. */
  private final AtomicReference<@Nullable Server> server;

  private final StreamSettings settings;
  private final ConnectionLimiter limiter;
  private final Consumer<String> onFailure;
  private final Thread thread;
  private volatile boolean closed;

  // Confined to the accepting thread.
  private Duration backoff = PAUSE_AFTER_ERROR;

  /**
   * Starts accepting connections.
   *
   * @param port the port, or 0 for any free port
   * @param onFailure receives a description of each failure after the start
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
      Consumer<String> onFailure,
      BiConsumer<Connection, String> handler) {
    for (int attempt = 1; ; attempt++) {
      int chosen =
          port != 0 ? port : ThreadLocalRandom.current().nextInt(FIRST_DYNAMIC_PORT, LAST_PORT + 1);
      try {
        Acceptor acceptor =
            new Acceptor(transport, host, chosen, settings, rejections, onFailure, handler);
        try {
          acceptor.thread.start();
        } catch (OutOfMemoryError noThread) {
          acceptor.closeServer();
          throw noThread;
        }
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
      StreamTransport transport,
      String host,
      int port,
      StreamSettings settings,
      RejectionListener rejections,
      Consumer<String> onFailure,
      BiConsumer<Connection, String> handler)
      throws IOException {
    this.transport = transport;
    this.address = Endpoint.of(host, port);
    this.server = new AtomicReference<>(transport.listen(address));
    this.port = port;
    this.settings = settings;
    this.onFailure = onFailure;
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
      Server current = server.get();
      if (current == null) {
        listenAgain();
      } else {
        acceptUntilBroken(current, handler);
        closeServer();
      }
    }
    closeServer(); // A call to listen may have returned after close().
  }

  private void acceptUntilBroken(Server current, BiConsumer<Connection, String> handler) {
    for (int failures = 0; !closed && failures < FAILURES_BEFORE_RESTART; ) {
      try {
        admit(current.accept(), handler);
        failures = 0;
        backoff = PAUSE_AFTER_ERROR;
      } catch (ChannelServer.StillListeningException e) {
        report(Objects.requireNonNull(e.getCause()));
        pause(PAUSE_AFTER_ERROR);
      } catch (IOException | RuntimeException e) {
        failures++;
        report(e);
        pause(PAUSE_AFTER_ERROR);
      }
    }
  }

  private void listenAgain() {
    pause(backoff);
    backoff = Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
    try {
      if (!closed) {
        server.set(transport.listen(address));
      }
    } catch (IOException | RuntimeException e) {
      report(e);
    }
  }

  private void pause(Duration duration) {
    // A transport may have set or consumed the interrupt status, so only the flag means "closed".
    Thread.interrupted();
    if (!closed) {
      LockSupport.parkNanos(duration.toNanos());
    }
  }

  private void report(Throwable failure) {
    if (!closed) {
      onFailure.accept(
          "transport '%s' at %s: %s"
              .formatted(transport.name(), address, FailureText.oneLine(failure.toString())));
    }
  }

  private void closeServer() {
    Server current = server.getAndSet(null);
    try {
      if (current != null) {
        current.close();
      }
    } catch (IOException | RuntimeException alreadyBroken) {
      // The next attempt to listen reports an address that is still in use.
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
    closeServer();
    thread.interrupt();
    // The JDK does not free the port until the thread that is blocked in accept has returned.
    awaitThread();
  }

  /** An interrupt does not cut the wait short, but remains set for the caller. */
  private void awaitThread() {
    long deadline = System.nanoTime() + settings.closeTimeout.toNanos();
    boolean wasInterrupted = false;
    while (thread.isAlive() && deadline - System.nanoTime() > 0) {
      try {
        thread.join(Duration.ofNanos(deadline - System.nanoTime()));
      } catch (InterruptedException interrupted) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
