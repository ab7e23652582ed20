// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.net.http;

import dev.hearsay.application.platform.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs each HTTP exchange on its own thread, from the first byte of the request to the last byte of
 * the response. A slow client therefore does not delay other clients.
 *
 * <p>An exchange is interrupted if it exceeds the time limit. In addition, the oldest exchange is
 * interrupted if more than {@link #MAX_EXCHANGES} exchanges are running. Interrupting an exchange
 * closes its connection, because the server uses interruptible channels.
 */
final class HttpExchangeExecutor implements Executor {

  /** The maximum number of concurrent exchanges. Each needs up to 100 KB for its buffers. */
  static final int MAX_EXCHANGES = 100;

  /** The limit includes interrupted exchanges, which cannot end while they wait for a disk. */
  static final int MAX_THREADS = 4 * MAX_EXCHANGES;

  private final Duration timeLimit;
  private final ScheduledExecutorService timer = Threads.timer("http-timer");

  /** The running exchanges and their timeout tasks, oldest first. Guarded by {@code this}. */
  private final SequencedMap<Thread, Future<?>> running = new LinkedHashMap<>();

  private int threads;
  private boolean closed;

  HttpExchangeExecutor(Duration timeLimit) {
    this.timeLimit = timeLimit;
  }

  /**
   * Starts an exchange. If this executor is closed or has too many threads, it rejects the
   * exchange, and the server closes the connection.
   */
  @Override
  public synchronized void execute(Runnable exchange) {
    if (closed) {
      throw new RejectedExecutionException("the server is closed");
    }
    if (threads >= MAX_THREADS) {
      throw new RejectedExecutionException("too many requests are stuck");
    }
    if (running.size() >= MAX_EXCHANGES) {
      interruptOldest();
    }
    Thread thread = Threads.start("http", () -> run(exchange));
    threads++;
    running.put(
        thread, timer.schedule(thread::interrupt, timeLimit.toMillis(), TimeUnit.MILLISECONDS));
  }

  private void run(Runnable exchange) {
    try {
      exchange.run();
    } finally {
      ended(Thread.currentThread());
    }
  }

  private synchronized void ended(Thread thread) {
    threads--;
    Future<?> limit = running.remove(thread);
    if (limit != null) {
      limit.cancel(false);
    }
  }

  private void interruptOldest() {
    Map.Entry<Thread, Future<?>> oldest = running.pollFirstEntry();
    oldest.getValue().cancel(false);
    oldest.getKey().interrupt();
  }

  /**
   * Stops accepting exchanges, and interrupts any that do not finish within {@code gracePeriod}.
   */
  void close(Duration gracePeriod) {
    List<Thread> last = stop();
    Instant end = Instant.now().plus(gracePeriod);
    try {
      for (Thread thread : last) {
        thread.join(Duration.between(Instant.now(), end));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    last.forEach(Thread::interrupt);
    timer.shutdownNow();
  }

  private synchronized List<Thread> stop() {
    closed = true;
    return List.copyOf(running.keySet());
  }
}
