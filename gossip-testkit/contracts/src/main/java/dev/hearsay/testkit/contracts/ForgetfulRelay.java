// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A TCP relay on the loopback interface that can forget its connections, like a firewall. */
final class ForgetfulRelay implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Endpoint target;
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();

  ForgetfulRelay(Endpoint target) throws IOException {
    this.target = target;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** Returns the relay's address. It has the target's host, for which the certificate is valid. */
  Endpoint endpoint() {
    return Endpoint.of(target.host(), server.getLocalPort());
  }

  /** Makes the existing connections carry nothing, without closing them. New connections work. */
  void forgetConnections() {
    forgotten.addAll(sockets);
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        sockets.add(client);
        Socket orderer = new Socket(InetAddress.getLoopbackAddress(), target.port());
        sockets.add(orderer);
        Thread.ofPlatform().daemon().start(() -> copy(client, orderer));
        Thread.ofPlatform().daemon().start(() -> copy(orderer, client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[16 * 1024];
    try {
      for (int length;
          (length = from.getInputStream().read(buffer)) >= 0 && !forgotten.contains(from); ) {
        to.getOutputStream().write(buffer, 0, length);
      }
      if (!forgotten.contains(from)) {
        to.shutdownOutput();
      }
    } catch (IOException closed) {
      // The test has ended, or the client has reset the connection.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
