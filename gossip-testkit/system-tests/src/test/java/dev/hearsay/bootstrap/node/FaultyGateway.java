// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A TCP proxy on loopback that forwards only a server's first bytes on each connection. The
 * connection then hangs until the client closes it or the proxy resets it.
 */
final class FaultyGateway implements AutoCloseable {
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ServerSocket listener;
  private final Endpoint target;
  private final int maxBytes;
  private final Duration untilReset;

  FaultyGateway(Endpoint target, int maxBytes, Duration untilReset) throws IOException {
    this.listener = new ServerSocket(TestPorts.next(), 0, InetAddress.getLoopbackAddress());
    this.target = target;
    this.maxBytes = maxBytes;
    this.untilReset = untilReset;
    start(() -> {
      while (true) {
        Socket client = listener.accept();
        start(() -> relay(client));
      }
    });
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Starts a task. An exception only means that a connection or the proxy has been closed. */
  private void start(Callable<?> task) {
    var _ = threads.submit(task);
  }

  private boolean relay(Socket client) throws IOException, InterruptedException {
    try (client;
        Socket server = new Socket(listener.getInetAddress(), target.port())) {
      CountDownLatch clientLeft = new CountDownLatch(1);
      start(() -> {
        try (server) {
          return client.getInputStream().transferTo(server.getOutputStream());
        } finally {
          clientLeft.countDown();
        }
      });
      InputStream responses = server.getInputStream();
      byte[] buffer = new byte[16 << 10];
      for (int left = maxBytes; left > 0; ) {
        int count = responses.read(buffer, 0, Math.min(left, buffer.length));
        if (count < 0) {
          return true;
        }
        client.getOutputStream().write(buffer, 0, count);
        left -= count;
      }
      client.setSoLinger(true, 0);
      return clientLeft.await(untilReset.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    listener.close();
  }
}
