// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.port.Offload;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The platform threads that run the slow work of all nodes in a process.
 *
 * <p>The pool has a fixed number of strands, which are queues that run one job at a time. A job's
 * offload lane determines its strand, so the jobs in a lane complete in order. Two lanes may share
 * a strand. Jobs submitted after {@link #close()} are dropped.
 */
public final class OffloadPool implements AutoCloseable {

  private static final int STRANDS_PER_THREAD = 32;

  private final ThreadPool threads;
  private final List<Strand> strands;

  /** Runs the jobs that may block, which would otherwise hold up the verification of heartbeats. */
  private final ThreadPool blocking = Threads.pool("read", Threads.MAX_BLOCKED);

  /** Creates a pool that starts {@code threadCount} threads on demand. */
  public OffloadPool(int threadCount) {
    threads = Threads.pool("offload", threadCount);
    strands = new ArrayList<>();
    for (int i = 0; i < threadCount * STRANDS_PER_THREAD; i++) {
      strands.add(new Strand());
    }
  }

  /**
   * Returns the {@link Offload} through which one node submits jobs. When the node is idle, short
   * jobs run on the node's own thread.
   *
   * @param node a key that separates this node's lanes from other nodes' lanes
   * @param isIdle reports whether the node has no pending inputs; called on the node's thread
   * @param answers receives each job's result, on a pool thread or on the node's thread
   * @param failures receives anything that a job throws; such a failure indicates a bug and stops
   *     the node
   */
  public <A> Offload<A> forNode(
      Object node,
      BooleanSupplier isIdle,
      Consumer<? super A> answers,
      Consumer<? super Throwable> failures) {
    return new Offload<>() {
      @Override
      public void submit(Object lane, Supplier<? extends A> job) {
        if (lane instanceof BlockingLane) {
          blocking.offer(() -> answer(job));
        } else {
          strandOf(node, lane).run(() -> answer(job));
        }
      }

      @Override
      public void submitShort(Object lane, Supplier<? extends A> job) {
        if (isIdle.getAsBoolean() && strandOf(node, lane).isFree()) {
          answer(job);
        } else {
          submit(lane, job);
        }
      }

      private void answer(Supplier<? extends A> job) {
        try {
          answers.accept(job.get());
        } catch (Throwable bug) {
          failures.accept(bug);
        }
      }
    };
  }

  private Strand strandOf(Object node, Object lane) {
    int mixed = (31 * node.hashCode() + lane.hashCode()) * 0x9E3779B9;
    return strands.get(Math.floorMod(mixed >>> 8, strands.size()));
  }

  /** Drops queued jobs, and waits briefly for the running ones. */
  @Override
  public void close() {
    blocking.shutdownNow();
    threads.shutdownNow();
    Deadline.after(Duration.ofSeconds(1)).awaitTermination(blocking);
    Deadline.after(Duration.ofSeconds(1)).awaitTermination(threads);
  }

  /** Runs jobs sequentially on the pool's threads. */
  private final class Strand implements Runnable {

    private final Queue<Runnable> jobs = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pending = new AtomicInteger();

    void run(Runnable job) {
      jobs.add(job);
      if (pending.getAndIncrement() == 0) {
        schedule();
      }
    }

    /** Returns whether all jobs have completed. */
    boolean isFree() {
      return pending.get() == 0;
    }

    private void schedule() {
      if (!threads.offer(this)) {
        jobs.clear();
      }
    }

    @Override
    public void run() {
      Runnable job = jobs.poll();
      if (job != null) {
        job.run();
      }
      if (pending.decrementAndGet() > 0) {
        schedule();
      }
    }
  }

  /** Returns the default number of threads: one per CPU, and at least two. */
  public static int defaultThreads() {
    return Math.max(2, Runtime.getRuntime().availableProcessors());
  }
}
