// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.net.http;

import com.sun.net.httpserver.HttpExchange;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a server's HTTP exchanges on at most {@value #MAX_THREADS} threads.
 *
 * <p>The JDK's server blocks a thread from the first byte of a request to the last byte of its
 * response, so stalled clients can occupy all threads. If there are more exchanges than threads for
 * a whole check interval, each excess exchange interrupts the one that has spent the most time on
 * its client, provided that it has had half a second. Time that a handler needs to prepare a
 * response does not count.
 *
 * <p>Free threads go to the oldest waiting exchange, so that clients that keep reconnecting starve
 * no request. Every third one goes to the newest instead, so that a health check does not have to
 * wait for all the stalled clients before it.
 *
 * <p>An exchange is also interrupted if it runs for longer than the time limit. An event stream has
 * no end, so its time limit starts again whenever it has been flushed. Interrupting an exchange
 * closes its connection, because the server uses interruptible channels.
 */
final class HttpExchangeExecutor implements Executor {

  static final int MAX_THREADS = 16;

  /** A waiting exchange has a connection, but no buffers yet. */
  static final int MAX_WAITING = 1_000;

  /**
   * Time is counted in checks, so that a pause of the whole process is not blamed on the clients.
   */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  static final int GRACE_CHECKS = 5;
  private static final int TURNS = 3;

  private final long maxChecks;
  private final ThreadPool threads = Threads.pool("http", MAX_THREADS);
  private final ScheduledExecutorService timer = Threads.timer("http-timer");

  // The remaining fields are guarded by this object.
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Map<Thread, Running> running = new HashMap<>();
  private boolean isCheckScheduled;
  private long turn;

  /** The lowest {@link #excess} since the last check. */
  private int lastingExcess;

  /** The progress of an exchange that has a thread. */
  private static final class Running {
    final Thread thread = Thread.currentThread();

    /** Null until the request's headers have arrived. */
    volatile @Nullable HttpExchange exchange;

    volatile boolean isReadingBody;
    int checks;
    int checksOnClient;
    boolean isInterrupted;

    boolean isOnClient() {
      HttpExchange known = exchange;
      return known == null || isReadingBody || known.getResponseCode() != -1;
    }

    void interrupt() {
      isInterrupted = true;
      thread.interrupt();
    }
  }

  HttpExchangeExecutor(Duration timeLimit) {
    this.maxChecks = timeLimit.dividedBy(CHECK_INTERVAL);
  }

  /**
   * Starts or queues an exchange. If this executor is closed or its queue is full, it rejects the
   * exchange, and the server closes the connection.
   */
  @Override
  public synchronized void execute(Runnable exchange) {
    if (waiting.size() >= MAX_WAITING) {
      throw new RejectedExecutionException("too many requests are waiting");
    }
    waiting.addLast(exchange);
    threads.execute(this::runNext);
    scheduleCheck();
  }

  private void runNext() {
    Runnable exchange;
    synchronized (this) {
      exchange = ++turn % TURNS == 0 ? waiting.removeLast() : waiting.removeFirst();
      running.put(Thread.currentThread(), new Running());
    }
    try {
      exchange.run();
    } finally {
      synchronized (this) {
        running.remove(Thread.currentThread());
        lastingExcess = Math.min(lastingExcess, excess());
      }
    }
  }

  /**
   * Returns how many exchanges cannot have a thread. The result does not depend on whether a free
   * thread has already taken its exchange from the queue.
   */
  private int excess() {
    return Math.max(0, running.size() + waiting.size() - MAX_THREADS);
  }

  /** Notes that the calling thread has read a request's headers, and is about to handle it. */
  synchronized void handling(HttpExchange exchange) {
    Running current = Objects.requireNonNull(running.get(Thread.currentThread()));
    exchange.setStreams(new Body(exchange, current), new Response(exchange, current));
    current.exchange = exchange;
  }

  /** A request body that reveals when the handler is waiting for the client. */
  private static final class Body extends InputStream {
    private final InputStream in;
    private final Running reader;

    Body(HttpExchange exchange, Running reader) {
      this.in = exchange.getRequestBody();
      this.reader = reader;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      reader.isReadingBody = true;
      try {
        return in.read(bytes, offset, length);
      } finally {
        reader.isReadingBody = false;
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  /** A response body that reveals when the client has accepted a part of an event stream. */
  private final class Response extends FilterOutputStream {
    private final HttpExchange exchange;
    private final Running writer;

    Response(HttpExchange exchange, Running writer) {
      super(exchange.getResponseBody());
      this.exchange = exchange;
      this.writer = writer;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
      out.flush();
      String type = exchange.getResponseHeaders().getFirst("Content-Type");
      if (type != null && type.startsWith("text/event-stream")) {
        synchronized (HttpExchangeExecutor.this) {
          writer.checks = 0;
        }
      }
    }

    /** Does not flush first, which the server's stream refuses for a response without a body. */
    @Override
    public void close() throws IOException {
      out.close();
    }
  }

  private void scheduleCheck() {
    if (!isCheckScheduled && !timer.isShutdown() && !(running.isEmpty() && waiting.isEmpty())) {
      var _ = timer.schedule(this::checkOnTimer, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      isCheckScheduled = true;
    }
  }

  private synchronized void checkOnTimer() {
    check();
    isCheckScheduled = false;
    scheduleCheck();
  }

  /** Interrupts the exchanges that are overdue, or that must make room for waiting ones. */
  synchronized void check() {
    for (Running exchange : running.values()) {
      exchange.checksOnClient += exchange.isOnClient() ? 1 : 0;
      if (++exchange.checks > maxChecks) {
        exchange.interrupt();
      }
    }
    running.values().stream()
        .filter(exchange -> !exchange.isInterrupted && exchange.isOnClient())
        .filter(exchange -> exchange.checksOnClient > GRACE_CHECKS)
        .sorted(Comparator.comparingInt(exchange -> -exchange.checksOnClient))
        .limit(lastingExcess)
        .forEach(Running::interrupt);
    lastingExcess = excess();
  }

  /**
   * Stops accepting exchanges, and interrupts any that do not finish within {@code gracePeriod}.
   */
  void close(Duration gracePeriod) {
    threads.shutdown();
    try {
      threads.awaitTermination(gracePeriod.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      threads.shutdownNow();
      timer.shutdownNow();
    }
  }
}
