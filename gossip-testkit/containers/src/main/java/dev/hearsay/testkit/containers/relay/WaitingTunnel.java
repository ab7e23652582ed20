// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The relay's end of a {@link ReverseTunnel}: an idle connection that waits for a peer to connect
 * to the node.
 */
final class WaitingTunnel implements Relay.Target {
  /**
   * How long to wait for an idle connection. The tunnel opens a new one as soon as the previous one
   * is used.
   */
  private static final int TIMEOUT_SECONDS = 10;

  private final BlockingQueue<Socket> waiting = new ArrayBlockingQueue<>(1);

  /**
   * Stores a new idle connection. If an older connection is still waiting, this method closes the
   * older one, which belongs to an earlier node with the same name.
   */
  void offer(Socket tunnel) {
    while (!waiting.offer(tunnel)) {
      Socket earlier = waiting.poll();
      if (earlier != null) {
        Relay.close(earlier);
      }
    }
  }

  @Override
  public Socket connect() throws IOException, InterruptedException {
    Socket tunnel = waiting.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (tunnel == null) {
      throw new IOException("the node accepts no connections");
    }
    Lines.write(tunnel.getOutputStream(), Relay.DONE);
    return tunnel;
  }
}
