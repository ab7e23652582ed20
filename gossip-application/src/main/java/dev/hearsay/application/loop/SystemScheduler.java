// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.port.Scheduler;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Real-time timers for what runs beside a node, on one thread. A node has its own in its {@link
 * InputQueue}.
 */
public final class SystemScheduler implements AutoCloseable {

  private final ScheduledThreadPoolExecutor executor;

  /** Starts the timer thread. */
  public SystemScheduler() {
    executor =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("hearsay-timers").factory());
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    executor.setRejectedExecutionHandler((task, pool) -> {});
  }

  /**
   * A scheduler that passes expired timers to {@code sink}. The sink is called on the timer thread,
   * so it must return quickly.
   */
  public <T> Scheduler<T> into(Consumer<? super T> sink) {
    return (delay, timer) -> {
      var ignored = executor.schedule(() -> sink.accept(timer), nanos(delay), TimeUnit.NANOSECONDS);
    };
  }

  /**
   * Like {@link #into(Consumer)}, for an owner that stalls if it misses a timer.
   *
   * @param failures gets whatever the sink throws
   */
  public <T> Scheduler<T> into(Consumer<? super T> sink, Consumer<Throwable> failures) {
    return into(timer -> {
      try {
        sink.accept(timer);
      } catch (Throwable failure) {
        failures.accept(failure);
      }
    });
  }

  /** Longer delays than 292 years are cut to that. */
  private static long nanos(Duration delay) {
    return Math.max(0, TimeUnit.NANOSECONDS.convert(delay));
  }

  /** Cancels all timers. */
  @Override
  public void close() {
    executor.shutdownNow();
  }
}
