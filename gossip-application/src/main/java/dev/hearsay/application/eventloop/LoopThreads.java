// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.eventloop;

import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that a group of {@link ThreadLoop}s share. A loop borrows a thread only while it has
 * actions to run, so an idle loop needs no thread, and a blocked loop delays no other loop.
 * Thread-safe.
 */
public final class LoopThreads implements Executor {

  private final ThreadPool pool = Threads.pool("channel", Threads.MAX_BLOCKED);
  private final ScheduledThreadPoolExecutor timer = Threads.timer("channel-timer");

  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  /** Runs a task that must not block after a delay. */
  Future<?> schedule(Duration delay, Runnable task) {
    return timer.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
  }

  /** Ends the threads as soon as they are idle. The loops can still finish their work. */
  public void release() {
    pool.release();
    // The timer's thread also wakes up at this interval for as long as any timers remain.
    timer.setKeepAliveTime(50, TimeUnit.MILLISECONDS);
  }
}
