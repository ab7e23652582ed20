// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static dev.hearsay.http.operations.JsonResponse.sendError;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import com.sun.net.httpserver.HttpExchange;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.platform.Threads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Receives the blocks that clients upload to the admin API. It limits the size of a block, the
 * number of blocks in memory, and the time that a block may take to arrive. Thread-safe.
 */
final class BlockUploads implements AutoCloseable {
  private static final int MAX_CONCURRENT_BLOCKS = 4;

  /** The heap size is divided by this value to obtain the memory budget for incoming blocks. */
  private static final int HEAP_PARTS = 16;

  /** The time for which a request waits for its permits before it is refused. */
  private static final int MAX_WAIT_SECONDS = 10;

  /**
   * The timeout for receiving a block. It is shorter than {@link #MAX_WAIT_SECONDS}, so that a
   * stalled client times out before the clients waiting behind it do.
   */
  static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(5);

  /** The slowest accepted upload rate, from which a block's extra time is computed. */
  private static final int MIN_BYTES_PER_MILLI = 4 << 10;

  /** The size up to which a block is read before its request acquires a permit. */
  private static final int MAX_SMALL_BYTES = 64 << 10;

  private final ScheduledExecutorService timer = Threads.timer("http-timer");
  private final Semaphore blockPermits = new Semaphore(MAX_CONCURRENT_BLOCKS);

  private final int maxBlockBytes;
  private final Duration receiveTimeout;

  /** What a route does with a block that has arrived. */
  @FunctionalInterface
  interface BlockAction {
    void accept(Bytes block) throws IOException;
  }

  /**
   * Creates a receiver.
   *
   * @param receiveTimeout the base timeout for receiving a block; extra time is added in proportion
   *     to the block's size
   */
  BlockUploads(int maxBlockBytes, Duration receiveTimeout) {
    this.maxBlockBytes = maxBlockBytes;
    this.receiveTimeout = receiveTimeout;
  }

  /**
   * Reads the block in a request and passes it to an action, which sends the response. Responds
   * with status 413 instead if the block is too large, or with 503 if too many blocks are in
   * memory.
   */
  void receive(HttpExchange exchange, BlockAction action) throws IOException {
    long length = lengthOf(exchange);
    InputStream body = exchange.getRequestBody();
    if (length >= 0 && length <= MAX_SMALL_BYTES) {
      // Read the body before acquiring a permit, so that a stalled client does not hold one.
      body = new ByteArrayInputStream(body.readAllBytes());
    }
    int permits = permitsFor(length);
    if (!tryAcquire(permits)) {
      sendError(exchange, HTTP_UNAVAILABLE, "too many concurrent blocks; try again shortly");
      return;
    }
    try {
      byte[] block = read(length, body);
      if (block.length > maxBlockBytes) {
        sendError(
            exchange,
            HTTP_ENTITY_TOO_LARGE,
            "the block is larger than %s bytes, the limit set by peer.maxRecvMsgSize or the heap size"
                .formatted(maxBlockBytes));
        return;
      }
      action.accept(Bytes.wrap(block));
    } finally {
      blockPermits.release(permits);
    }
  }

  /**
   * Returns the number of permits that a block needs. A block needs one permit, plus more in
   * proportion to its size. If its size is unknown, it needs all permits. At most {@value
   * #MAX_CONCURRENT_BLOCKS} blocks are therefore in memory at a time, and a very large block is
   * handled alone.
   */
  private int permitsFor(long length) {
    long bytesPerPermit = Runtime.getRuntime().maxMemory() / HEAP_PARTS / MAX_CONCURRENT_BLOCKS;
    return length < 0
        ? MAX_CONCURRENT_BLOCKS
        : (int) Math.min(MAX_CONCURRENT_BLOCKS, 1 + length / bytesPerPermit);
  }

  /** Returns the size of the request body in bytes, or -1 if unknown. */
  private static long lengthOf(HttpExchange exchange) {
    String length = exchange.getRequestHeaders().getFirst("Content-Length");
    return length == null ? -1 : Long.parseLong(length);
  }

  /**
   * Reads a block, stopping one byte past the size limit if the block is too large. If the block
   * does not arrive in time, the connection is closed, because this request holds permits that
   * other requests are waiting for.
   */
  private byte[] read(long length, InputStream body) throws IOException {
    boolean known = length >= 0 && length <= maxBlockBytes;
    long millis =
        receiveTimeout.toMillis() + (known ? length : maxBlockBytes) / MIN_BYTES_PER_MILLI;
    Future<?> limit =
        timer.schedule(Thread.currentThread()::interrupt, millis, TimeUnit.MILLISECONDS);
    try {
      return known ? exactly((int) length, body) : body.readNBytes(maxBlockBytes + 1);
    } finally {
      limit.cancel(false);
    }
  }

  /** Reads a block without making a second copy in memory. */
  private static byte[] exactly(int length, InputStream body) throws IOException {
    byte[] block = new byte[length];
    int read = body.readNBytes(block, 0, length);
    return read == length ? block : Arrays.copyOf(block, read);
  }

  private boolean tryAcquire(int permits) {
    try {
      return blockPermits.tryAcquire(permits, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
