// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers.relay;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Forwards one direction of a connection in order, applying the current {@link Impairment}. One
 * thread reads and another writes. Once {@value #MAX_CHUNKS} chunks are buffered between the two
 * threads, the sender has to wait. Both sockets are closed when either socket fails or when both
 * directions reach the end of the stream.
 */
final class Pipe {
  /** A typical TCP retransmission timeout. */
  static final Duration RETRANSMISSION_DELAY = Duration.ofMillis(200);

  private static final int MAX_CHUNKS = 64;
  private static final int MAX_CHUNK_BYTES = 16 << 10;

  private final Impairments impairments;
  private final RelayRoute route;
  private final Socket from;
  private final Socket to;
  private final BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(MAX_CHUNKS);

  /**
   * The bytes from a single read, and the time of that read. An empty chunk marks the end of the
   * stream.
   */
  private static final class Chunk {
    private final byte[] bytes;
    private final long readNanos;

    Chunk(byte[] bytes, long readNanos) {
      this.bytes = bytes;
      this.readNanos = readNanos;
    }
  }

  Pipe(Impairments impairments, RelayRoute route, Socket from, Socket to) {
    this.impairments = impairments;
    this.route = route;
    this.from = from;
    this.to = to;
  }

  /**
   * Forwards data in both directions. {@code route} is the direction from the client to the server.
   */
  static void between(Impairments impairments, RelayRoute route, Socket client, Socket server)
      throws IOException {
    client.setTcpNoDelay(true);
    server.setTcpNoDelay(true);
    new Pipe(impairments, route, client, server).start();
    new Pipe(impairments, route.reversed(), server, client).start();
  }

  void start() {
    Thread.startVirtualThread(() -> closeOnFailure(this::read));
    Thread.startVirtualThread(() -> closeOnFailure(this::write));
  }

  @FunctionalInterface
  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private void closeOnFailure(Task task) {
    try {
      task.run();
    } catch (IOException | InterruptedException e) {
      Relay.close(from);
      Relay.close(to);
      // Wake the other thread, whether it is waiting for room or for a chunk, so that it fails too.
      chunks.clear();
      var _ = chunks.offer(new Chunk(new byte[0], System.nanoTime()));
    }
  }

  private void read() throws IOException, InterruptedException {
    InputStream in = from.getInputStream();
    byte[] buffer = new byte[MAX_CHUNK_BYTES];
    int count;
    do {
      count = in.read(buffer);
      chunks.put(new Chunk(Arrays.copyOf(buffer, Math.max(count, 0)), System.nanoTime()));
    } while (count >= 0);
  }

  private void write() throws IOException, InterruptedException {
    while (true) {
      Chunk chunk = chunks.take();
      Impairment.Delay impairment = impairments.awaitNoInterruption(route);
      Duration delay = impairment.latency();
      if (ThreadLocalRandom.current().nextDouble() < impairment.loss()) {
        delay = delay.plus(RETRANSMISSION_DELAY);
      }
      TimeUnit.NANOSECONDS.sleep(chunk.readNanos + delay.toNanos() - System.nanoTime());
      if (chunk.bytes.length == 0) {
        to.shutdownOutput();
        if (from.isOutputShutdown()) {
          throw new EOFException("both directions are closed");
        }
        return;
      }
      to.getOutputStream().write(chunk.bytes);
    }
  }
}
