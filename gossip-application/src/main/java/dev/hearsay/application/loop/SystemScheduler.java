// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.port.Scheduler;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Real-time timers for components that run outside the node loop. A single thread serves all of
 * these timers. A node keeps its own timers in its {@link InputQueue}.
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
   * Returns a scheduler that passes expired timers to {@code sink}. The sink is called on the timer
   * thread, so it must return quickly.
   */
  public <T> Scheduler<T> into(Consumer<? super T> sink) {
    return (delay, timer) -> {
      var ignored = executor.schedule(() -> sink.accept(timer), nanos(delay), TimeUnit.NANOSECONDS);
    };
  }

  /**
   * Returns a scheduler like {@link #into(Consumer)} that also reports failures. It is intended for
   * components that would stall if they missed a timer.
   *
   * @param failures receives anything that the sink throws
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

  /** Converts a delay to nanoseconds, capping it at 292 years. */
  private static long nanos(Duration delay) {
    return Math.max(0, TimeUnit.NANOSECONDS.convert(delay));
  }

  /** Cancels all timers. */
  @Override
  public void close() {
    executor.shutdownNow();
  }
}
