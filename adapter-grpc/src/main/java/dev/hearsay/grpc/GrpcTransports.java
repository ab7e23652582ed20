// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import dev.hearsay.domain.limit.Require;
import dev.hearsay.net.NameLookups;
import dev.hearsay.net.SilentAddresses;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.Threads;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.WriteBufferWaterMark;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocal;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources shared by all nodes in a process: event loops, threads for name lookups, and a
 * limit on concurrent dials. Create one instance, and close it after closing the last node.
 *
 * <p>While an instance is open, gRPC does not log the errors that remote nodes cause on its own
 * connections. These errors are reported as closed links instead. The application's own log entries
 * and log filters are not affected.
 */
public final class GrpcTransports implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(GrpcTransports.class);

  /** The result of a dial, lookup or delivery that starts during or after {@link #close}. */
  static final Status CLOSED =
      Status.UNAVAILABLE.withDescription("the shared transports are closed");

  static final String EVENT_LOOP_ROLE = "grpc";

  private static final int MAX_DEFAULT_THREADS = 4;
  private static final int DIALS_PER_PROCESSOR = 16;
  private static final int MAX_WAITING_DIALS = 20_000;
  private static final int MAX_DIAL_THREADS = 32;
  private static final long SHUTDOWN_MILLIS = 2_000;

  /**
   * How long the event loops keep accepting tasks during shutdown. Closed connections still submit
   * tasks, and gRPC would log an error for each task that is rejected.
   */
  private static final long QUIET_MILLIS = 50;

  /** Limits the total growth of all receive windows to 1/16 of the heap. */
  private static final int HEAP_PER_WINDOWS = 16;

  /**
   * How much a connection encrypts before it writes to its socket. With Netty's default of 64 KiB,
   * each part of a large block would take two writes.
   */
  private static final WriteBufferWaterMark WRITE_BUFFER =
      new WriteBufferWaterMark(128 * 1024, 256 * 1024);

  private final EventLoopGroup eventLoops;
  private final ExecutorService blocking = Threads.pool("dial", MAX_DIAL_THREADS);
  private final DialLimiter dials;
  private final NameLookups lookups;
  private final SilentAddresses silentAddresses = new SilentAddresses();
  private final ReceiveWindowTuner windows;

  /**
   * Creates the resources with one event loop per processor (at most four) and 16 concurrent dials
   * per processor.
   */
  public GrpcTransports() {
    this(Math.min(MAX_DEFAULT_THREADS, Runtime.getRuntime().availableProcessors()));
  }

  /**
   * Creates the resources with the given number of event loops and 16 concurrent dials per
   * processor.
   *
   * @throws IllegalArgumentException if {@code threads} is not positive
   */
  public GrpcTransports(int threads) {
    this(threads, DIALS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /**
   * Creates the resources with the given numbers of event loops and concurrent dials.
   *
   * @param dials the maximum number of concurrent dials and pings. The nodes in the process take
   *     turns, and the time that a dial spends waiting for its turn does not count toward its
   *     timeouts
   * @throws IllegalArgumentException if either number is not positive
   */
  public GrpcTransports(int threads, int dials) {
    this(
        threads,
        dials,
        InetAddress::getAllByName,
        new ReceiveWindowTuner(
            Runtime.getRuntime().maxMemory() / HEAP_PER_WINDOWS, System::nanoTime));
  }

  /** Creates the resources with a custom host name lookup and custom receive window limits. */
  GrpcTransports(int threads, int dials, NameLookups.Hosts hosts, ReceiveWindowTuner windows) {
    Require.positive("number of transport threads", threads);
    this.dials = new DialLimiter(dials, MAX_WAITING_DIALS);
    this.lookups = new NameLookups(hosts, Threads.pool("lookup", NameLookups.MAX_THREADS));
    this.windows = windows;
    eventLoops =
        new MultiThreadIoEventLoopGroup(
            threads,
            new DefaultThreadFactory(Threads.nameOf(EVENT_LOOP_ROLE), true),
            NioIoHandler.newFactory());
    GrpcLogFilter.SHARED.acquire(this);
  }

  EventLoopGroup eventLoops() {
    return eventLoops;
  }

  /** Returns the executor for blocking tasks, such as signing a request. */
  Executor blocking() {
    return blocking;
  }

  NameLookups lookups() {
    return lookups;
  }

  SilentAddresses silentAddresses() {
    return silentAddresses;
  }

  DialLimiter dials() {
    return dials;
  }

  /** Prepares a new connection, inbound or outbound, for large messages. */
  void tune(Channel connection) {
    connection.config().setWriteBufferWaterMark(WRITE_BUFFER);
    windows.watch(connection);
  }

  /** Prepares a new connection whose streams must not delay each other. */
  void tuneShared(Channel connection) {
    windows.watchShared(connection);
  }

  Future<?> schedule(Duration delay, Runnable action) {
    return eventLoops.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Waits up to a second for each event loop to call its selector again. The JDK does not release a
   * closed server's port until then.
   */
  void awaitNextSelect() {
    for (EventExecutor loop : eventLoops) {
      if (!loop.isShuttingDown()) {
        // A delayed task runs after the next select, whereas other tasks may run before it.
        loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
      }
    }
  }

  /**
   * Creates a context that runs tasks one at a time. If a task throws, the exception is logged and
   * the remaining tasks still run.
   */
  static SynchronizationContext newSynchronizationContext() {
    return new SynchronizationContext(
        (thread, failure) -> LOG.error("internal error in the gRPC transport", failure));
  }

  /**
   * Clears gRPC's thread-local state for the calling thread; gRPC recreates that state when needed.
   * If the state were not cleared, a thread that outlives Hearsay, such as a thread of a servlet
   * container, would keep Hearsay's classes in memory.
   */
  static void releaseThread() {
    if (!(Thread.currentThread() instanceof FastThreadLocalThread)) {
      FastThreadLocal.removeAll();
    }
  }

  /** Stops all threads, waiting at most three seconds. */
  @Override
  public void close() {
    // A blocking task may be opening a call, which needs the event loops.
    lookups.close();
    blocking.shutdownNow();
    Deadline.after(Duration.ofSeconds(1)).awaitTermination(blocking);
    eventLoops
        .shutdownGracefully(QUIET_MILLIS, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(SHUTDOWN_MILLIS);
    GrpcLogFilter.SHARED.release(this);
    releaseThread();
  }
}
