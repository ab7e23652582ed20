// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.SynchronizationContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocal;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resources that all nodes of a process share: event loops, virtual threads for name lookups, and a
 * limit for concurrent dials. Create it once, and close it after the last node.
 *
 * <p>Creating it also stops gRPC from logging the faults of remote nodes, which are reported as the
 * ends of their links.
 */
public final class GrpcTransports implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(GrpcTransports.class);

  private static final int MAX_DEFAULT_THREADS = 4;
  private static final int DIALS_PER_PROCESSOR = 16;
  private static final int MAX_WAITING_DIALS = 20_000;
  private static final long SHUTDOWN_MILLIS = 2_000;

  /** Closed connections still have tasks, and gRPC logs an error for each that is rejected. */
  private static final long QUIET_MILLIS = 50;

  /** Receive windows may grow by a sixteenth of the heap together. */
  private static final int HEAP_PER_WINDOWS = 16;

  private final EventLoopGroup eventLoops;
  private final ExecutorService blocking;
  private final DialLimiter dials;
  private final EndpointResolver.Hosts hosts;
  private final ReceiveWindowTuner windows;

  @SuppressWarnings("unused") // keeps the filter in force
  private final GrpcLogFilter logFilter = new GrpcLogFilter();

  /** One event loop per processor, at most four, and 16 concurrent dials per processor. */
  public GrpcTransports() {
    this(Math.min(MAX_DEFAULT_THREADS, Runtime.getRuntime().availableProcessors()));
  }

  /**
   * A given number of event loops, and 16 concurrent dials per processor.
   *
   * @throws IllegalArgumentException if {@code threads} is not positive
   */
  public GrpcTransports(int threads) {
    this(threads, DIALS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /**
   * A given number of event loops and of concurrent dials.
   *
   * @param dials the number of dials and pings that run at the same time. The nodes of the process
   *     take turns, and timeouts begin when a dial starts
   * @throws IllegalArgumentException if a number is not positive
   */
  public GrpcTransports(int threads, int dials) {
    this(
        threads,
        dials,
        InetAddress::getAllByName,
        new ReceiveWindowTuner(
            Runtime.getRuntime().maxMemory() / HEAP_PER_WINDOWS, System::nanoTime));
  }

  /** With another way to look up host names, and other limits of receive windows. */
  GrpcTransports(int threads, int dials, EndpointResolver.Hosts hosts, ReceiveWindowTuner windows) {
    Checks.positive("number of transport threads", threads);
    this.dials = new DialLimiter(dials, MAX_WAITING_DIALS);
    this.hosts = hosts;
    this.windows = windows;
    eventLoops =
        new MultiThreadIoEventLoopGroup(
            threads, new DefaultThreadFactory("hearsay-grpc", true), NioIoHandler.newFactory());
    blocking =
        Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("hearsay-grpc-lookup-", 0).factory());
  }

  EventLoopGroup eventLoops() {
    return eventLoops;
  }

  /** For tasks that block, such as name lookups. */
  Executor blocking() {
    return blocking;
  }

  EndpointResolver.Hosts hosts() {
    return hosts;
  }

  DialLimiter dials() {
    return dials;
  }

  ReceiveWindowTuner windows() {
    return windows;
  }

  Future<?> schedule(Duration delay, Runnable action) {
    return eventLoops.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Waits until each event loop has called its selector again, but at most a second. The JDK frees
   * the port of a closed server only then.
   */
  void awaitNextSelect() throws InterruptedException {
    for (EventExecutor loop : eventLoops) {
      if (!loop.isShuttingDown()) {
        // a delayed task runs after the next select, other tasks may run before
        loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS).await(1, TimeUnit.SECONDS);
      }
    }
  }

  /** Runs tasks one after another. A task that throws is logged, and the next ones still run. */
  static SynchronizationContext newSynchronizationContext() {
    return new SynchronizationContext(
        (thread, failure) -> LOG.error("internal error in the gRPC transport", failure));
  }

  /**
   * Removes what gRPC keeps for the calling thread; it creates that again when needed. A thread
   * that lives longer than the classes of this program, as in a servlet container, would keep them
   * in memory.
   */
  static void releaseThread() {
    if (!(Thread.currentThread() instanceof FastThreadLocalThread)) {
      FastThreadLocal.removeAll();
    }
  }

  /** Stops all threads; waits at most two seconds. */
  @Override
  public void close() {
    blocking.shutdownNow();
    eventLoops
        .shutdownGracefully(QUIET_MILLIS, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(SHUTDOWN_MILLIS);
    releaseThread();
  }
}
