// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.CommListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * A server that accepts connections and handles each on its own virtual thread. Connections that
 * exceed the total or per-address limit are closed.
 */
final class TlsServer implements AutoCloseable {

  /** How long to pause after an error such as too many open files. */
  private static final long PAUSE_AFTER_ERROR_NANOS = 50_000_000;

  private final ServerSocket serverSocket;
  private final Thread acceptor;
  private final TlsLimits limits;
  private final CommListener listener;
  private final Consumer<Socket> handler;

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Integer> connectionsByHost = new HashMap<>();
  private int connections;

  /**
   * Starts the server.
   *
   * @param listener the listener to notify of rejected connections
   * @param handler serves a connection; the connection counts toward the limits until the handler
   *     returns
   * @throws CommException if the address is in use or is not a local address
   */
  TlsServer(TlsSettings settings, CommListener listener, Consumer<Socket> handler) {
    this.limits = settings.limits();
    this.listener = listener;
    this.handler = handler;
    this.serverSocket = bind(settings);
    this.acceptor = Thread.ofVirtual().name("tls-server").start(this::acceptConnections);
  }

  private static ServerSocket bind(TlsSettings settings) {
    try {
      ServerSocket socket = new ServerSocket();
      try {
        socket.bind(new InetSocketAddress(settings.host(), settings.port()));
        return socket;
      } catch (IOException e) {
        socket.close();
        throw e;
      }
    } catch (IOException e) {
      throw new CommException(
          "cannot listen on %s:%s (%s): choose another address"
              .formatted(settings.host(), settings.port(), TlsSocket.message(e)),
          e);
    }
  }

  int port() {
    return serverSocket.getLocalPort();
  }

  private void acceptConnections() {
    while (!serverSocket.isClosed()) {
      try {
        Socket socket = serverSocket.accept();
        String host = socket.getInetAddress().getHostAddress();
        String exceededLimit = add(host);
        if (exceededLimit.isEmpty()) {
          Thread.ofVirtual().name("tls-inbound").start(() -> serve(socket, host));
        } else {
          socket.close();
          listener.refused(Rejection.TOO_MANY_LINKS, host, exceededLimit);
        }
      } catch (IOException e) {
        if (!serverSocket.isClosed()) {
          LockSupport.parkNanos(PAUSE_AFTER_ERROR_NANOS);
        }
      }
    }
  }

  private void serve(Socket socket, String host) {
    try {
      handler.accept(socket);
    } finally {
      remove(host);
    }
  }

  /**
   * Counts a connection toward the limits and returns an empty string. If the connection would
   * exceed a limit, returns a description of that limit instead.
   */
  private String add(String host) {
    lock.lock();
    try {
      if (connections >= limits.connections()) {
        return "more than " + limits.connections() + " connections";
      }
      if (connectionsByHost.getOrDefault(host, 0) >= limits.connectionsPerAddress()) {
        return "more than " + limits.connectionsPerAddress() + " connections from one address";
      }
      connections++;
      connectionsByHost.merge(host, 1, Integer::sum);
      return "";
    } finally {
      lock.unlock();
    }
  }

  private void remove(String host) {
    lock.lock();
    try {
      connections--;
      connectionsByHost.computeIfPresent(host, (ignored, count) -> count == 1 ? null : count - 1);
    } finally {
      lock.unlock();
    }
  }

  /** Stops accepting connections and releases the port. Existing connections stay open. */
  @Override
  public void close() {
    try {
      serverSocket.close();
      // The JDK does not release the port until the virtual thread blocked in accept() returns.
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException("a server socket cannot be closed", e);
    }
  }
}
