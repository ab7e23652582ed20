// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts tasks in order, on as few threads as possible. Up to the pool's limit, a task never waits
 * for another task to finish. The queue is unbounded, so each caller must bound its own tasks.
 *
 * <p>A bounded {@code ThreadPoolExecutor} either starts a thread for every task or rejects tasks at
 * its limit. This pool wakes one thread at a time, which wakes the next one only if tasks remain. A
 * burst of short tasks, such as the timers of 60 channels, therefore needs only a few threads.
 */
public final class ThreadPool extends AbstractExecutorService {

  private final ThreadFactory factory;
  private final int maxThreads;

  /** Runs the tasks for which there is no thread, or null if they wait. */
  private final @Nullable Executor overflow;

  private final CountDownLatch terminated = new CountDownLatch(1);

  // The remaining fields are guarded by this object.
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Set<Thread> threads = new HashSet<>();

  /** The most recently used thread is reused first, so that the other threads time out. */
  private final Deque<Thread> idle = new ArrayDeque<>();

  /** The thread that has been woken or started, but has not looked at the queue yet. */
  private @Nullable Thread waking;

  private long idleTimeoutNanos;
  private boolean isShutdown;
  private boolean hasWarned;

  ThreadPool(ThreadFactory factory, int maxThreads, Duration idleTimeout) {
    this(factory, maxThreads, idleTimeout, null);
  }

  ThreadPool(
      ThreadFactory factory, int maxThreads, Duration idleTimeout, @Nullable Executor overflow) {
    Require.positive("number of threads", maxThreads);
    this.factory = factory;
    this.maxThreads = maxThreads;
    this.overflow = overflow;
    this.idleTimeoutNanos = idleTimeout.toNanos();
  }

  @Override
  public void execute(Runnable task) {
    if (!offer(task)) {
      throw new RejectedExecutionException("the thread pool has been shut down");
    }
  }

  /** Runs a task, or returns false if the pool has been shut down. */
  public boolean offer(Runnable task) {
    synchronized (this) {
      if (isShutdown) {
        return false;
      }
      tasks.add(task);
    }
    LockSupport.unpark(threadToWake());
    return true;
  }

  /** Returns whether the caller is one of this pool's threads. */
  public synchronized boolean isCurrentThread() {
    return threads.contains(Thread.currentThread());
  }

  private synchronized @Nullable Thread threadToWake() {
    if (waking != null || tasks.isEmpty()) {
      return null;
    }
    waking = idle.isEmpty() && threads.size() < maxThreads ? startThread() : idle.poll();
    while (waking == null && overflow != null && !tasks.isEmpty()) {
      overflow.execute(tasks.remove());
    }
    return waking;
  }

  /** Returns null if the operating system allows no more threads, but the pool has some. */
  private @Nullable Thread startThread() {
    try {
      Thread thread = factory.newThread(this::work);
      thread.start();
      threads.add(thread);
      return thread;
    } catch (OutOfMemoryError noThread) {
      warnOnce(noThread);
      if (threads.isEmpty()) {
        throw noThread;
      }
      return null;
    }
  }

  /** Logs a refused thread, because most callers never see the error. */
  private void warnOnce(OutOfMemoryError noThread) {
    if (!hasWarned && TaskLimit.caused(noThread)) {
      hasWarned = true;
      Lazy.LOG.warn("unable to create native thread: {}", TaskLimit.ADVICE);
    }
  }

  /** Starts the logging library only when it is needed, because few commands log. */
  private static final class Lazy {
    static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  }

  private void work() {
    try {
      while (runNext()) {
        // Each task has its own stack frame, so an idle thread does not keep the task in memory.
      }
    } catch (RuntimeException | Error thrown) {
      retire(Thread.currentThread());
      LockSupport.unpark(threadToWake());
      throw thrown;
    }
  }

  private boolean runNext() {
    Runnable task = take();
    if (task == null) {
      return false;
    }
    LockSupport.unpark(threadToWake());
    task.run();
    return true;
  }

  /** Waits for a task, or returns null if the calling thread must end. */
  private @Nullable Runnable take() {
    Thread self = Thread.currentThread();
    long idleSince = System.nanoTime();
    while (true) {
      long remainingNanos;
      synchronized (this) {
        Thread.interrupted(); // An interrupt was meant for the previous task.
        idle.remove(self);
        if (self.equals(waking)) {
          waking = null;
        }
        if (!tasks.isEmpty()) {
          return tasks.remove();
        }
        remainingNanos = idleTimeoutNanos - (System.nanoTime() - idleSince);
        if (remainingNanos <= 0) {
          retire(self);
          return null;
        }
        idle.push(self);
      }
      LockSupport.parkNanos(this, remainingNanos);
    }
  }

  private synchronized void retire(Thread thread) {
    threads.remove(thread);
    signalIfTerminated();
  }

  private void signalIfTerminated() {
    if (isShutdown && threads.isEmpty() && tasks.isEmpty()) {
      terminated.countDown();
    }
  }

  /**
   * From now on, ends each thread as soon as it is idle. Unlike after {@link #shutdown}, later
   * tasks still run, so an owner that is being closed does not have to handle rejections.
   */
  public synchronized void release() {
    idleTimeoutNanos = 0;
    idle.forEach(LockSupport::unpark);
  }

  @Override
  public synchronized void shutdown() {
    isShutdown = true;
    release();
    signalIfTerminated();
  }

  @Override
  public synchronized List<Runnable> shutdownNow() {
    List<Runnable> dropped = List.copyOf(tasks);
    tasks.clear();
    shutdown();
    threads.forEach(Thread::interrupt);
    return dropped;
  }

  @Override
  public synchronized boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return terminated.getCount() == 0;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return terminated.await(timeout, unit);
  }
}
