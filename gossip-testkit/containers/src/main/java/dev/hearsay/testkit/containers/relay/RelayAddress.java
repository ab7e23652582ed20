// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.containers.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Where a {@link Relay} accepts requests, and the secret without which it refuses them. Docker maps
 * the relay's port on all interfaces, so other users and machines can reach it.
 */
public record RelayAddress(InetSocketAddress socket, String secret) {

  /** Opens a connection on which the relay accepts requests. */
  Socket connect() throws IOException {
    Socket connection = new Socket(socket.getAddress(), socket.getPort());
    try {
      Lines.write(connection.getOutputStream(), secret);
      return connection;
    } catch (IOException e) {
      Relay.close(connection);
      throw e;
    }
  }

  @Override
  public String toString() {
    return socket.toString();
  }
}
