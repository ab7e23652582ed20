// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.domain.id.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A TCP proxy on loopback that adds latency. Closing the proxy closes all of its connections. */
final class LatencyProxy implements AutoCloseable {
  private static final int MAX_CHUNKS = 256;
  private static final int MAX_CHUNK_BYTES = 64 << 10;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ServerSocket listener;
  private final Endpoint target;
  private final Duration roundTrip;

  LatencyProxy(Endpoint target, Duration roundTrip) throws IOException {
    this.listener = new ServerSocket(TestPorts.next(), 0, InetAddress.getLoopbackAddress());
    this.target = target;
    this.roundTrip = roundTrip;
    start(() -> {
      while (true) {
        Socket client = listener.accept();
        // The TCP handshake takes a round trip.
        CompletableFuture.delayedExecutor(roundTrip.toNanos(), TimeUnit.NANOSECONDS, threads)
            .execute(() -> start(() -> connect(client)));
      }
    });
  }

  Endpoint endpoint() {
    return Endpoint.of("127.0.0.1", listener.getLocalPort());
  }

  @FunctionalInterface
  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** Starts a task. An exception only means that a connection or the proxy has been closed. */
  private void start(Task task) {
    var _ =
        threads.submit(() -> {
          task.run();
          return task;
        });
  }

  private void connect(Socket client) throws IOException, InterruptedException {
    try (client;
        Socket server = new Socket(listener.getInetAddress(), target.port())) {
      start(() -> forward(server, client));
      forward(client, server);
    }
  }

  private void forward(Socket from, Socket to) throws IOException, InterruptedException {
    Semaphore room = new Semaphore(MAX_CHUNKS);
    byte[] buffer = new byte[MAX_CHUNK_BYTES];
    // The writer is closed first, which waits for the chunks that are still in transit.
    try (from;
        to;
        var writer = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory())) {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
        byte[] chunk = Arrays.copyOf(buffer, count);
        room.acquire();
        var _ =
            writer.schedule(
                () -> {
                  room.release();
                  to.getOutputStream().write(chunk);
                  return chunk.length;
                },
                roundTrip.toNanos() / 2,
                TimeUnit.NANOSECONDS);
      }
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    listener.close();
  }
}
