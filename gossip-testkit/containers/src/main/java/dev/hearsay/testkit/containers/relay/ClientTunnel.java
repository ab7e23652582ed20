// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A loopback port on the test host that leads to one node through the {@link Relay}. Unlike a port
 * that Docker maps, it stays the same when the node restarts, and it is subject to faults.
 */
public final class ClientTunnel implements AutoCloseable {
  /** The name under which the relay knows all clients. No node can have this name. */
  public static final String CLIENTS = "clients";

  private final RelayAddress relay;
  private final RelayRoute route;
  private final ServerSocket server;

  private ClientTunnel(RelayAddress relay, RelayRoute route, ServerSocket server) {
    this.relay = relay;
    this.route = route;
    this.server = server;
  }

  /**
   * Opens a tunnel on a free port.
   *
   * @param relay the address on which the relay accepts requests
   * @param from the name whose faults apply to the connections: {@link #CLIENTS} or a node
   * @param node the name of the node to connect to
   */
  public static ClientTunnel open(RelayAddress relay, String from, String node) throws IOException {
    ClientTunnel tunnel =
        new ClientTunnel(
            relay,
            new RelayRoute(from, node),
            new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
    Thread.startVirtualThread(tunnel::serve);
    return tunnel;
  }

  /** Returns the address that clients connect to. */
  public InetSocketAddress address() {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }

  private void serve() {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.startVirtualThread(() -> forward(client));
      }
    } catch (IOException closed) {
      // The network was stopped.
    }
  }

  private void forward(Socket client) {
    Socket connection = new Socket();
    try {
      connection = relay.connect();
      Lines.write(
          connection.getOutputStream(), String.join(" ", Relay.CLIENT, route.from(), route.to()));
      Pipe.between(new Impairments(), route, client, connection);
    } catch (IOException relayHasStopped) {
      Relay.close(connection);
      Relay.close(client);
    }
  }

  /** Stops accepting connections. Open connections last until the node or the relay stops. */
  @Override
  public void close() throws IOException {
    server.close();
  }
}
