// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets containers connect to a node on the test host. The host opens all connections itself, so the
 * tunnel works wherever Docker runs and regardless of firewall rules. The tunnel always keeps one
 * idle connection open to the {@link Relay}, and the relay uses that connection when a peer
 * connects to the node.
 */
public final class ReverseTunnel implements AutoCloseable {
  private final RelayAddress relay;
  private final String name;
  private final int port;
  private final AtomicReference<Socket> waiting = new AtomicReference<>(new Socket());
  private volatile boolean closed;

  private ReverseTunnel(RelayAddress relay, String name, int port) {
    this.relay = relay;
    this.name = name;
    this.port = port;
  }

  /**
   * Opens a tunnel, which lasts until the relay stops.
   *
   * @param relay the address on which the relay accepts requests
   * @param name the node's name
   * @param port the node's port on the test host
   * @throws IOException if the relay does not accept the connection
   */
  public static ReverseTunnel open(RelayAddress relay, String name, int port) throws IOException {
    ReverseTunnel tunnel = new ReverseTunnel(relay, name, port);
    Socket first = tunnel.request();
    Thread.startVirtualThread(() -> tunnel.serve(first));
    return tunnel;
  }

  private Socket request() throws IOException {
    Socket connection = relay.connect();
    waiting.set(connection);
    if (closed) {
      connection.close();
    }
    Lines.write(connection.getOutputStream(), Relay.ACCEPT + " " + name);
    return connection;
  }

  private void serve(Socket first) {
    try {
      Socket connection = first;
      while (true) {
        Lines.read(connection.getInputStream());
        Socket used = connection;
        connection = request();
        forward(used);
      }
    } catch (IOException ended) {
      // The network was stopped or this tunnel was closed.
    }
  }

  private void forward(Socket connection) {
    try {
      Socket node = new Socket(InetAddress.getLoopbackAddress(), port);
      Pipe.between(new Impairments(), new RelayRoute("", name), connection, node);
    } catch (IOException nodeHasEnded) {
      Relay.close(connection);
    }
  }

  /** Closes the tunnel. Connections that are in use stay open until the node stops. */
  @Override
  public void close() {
    closed = true;
    Relay.close(waiting.get());
  }
}
