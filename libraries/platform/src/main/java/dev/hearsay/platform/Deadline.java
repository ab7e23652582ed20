// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The end of one or more waits. An interrupt does not cut a wait short, but remains set for the
 * caller, so that an interrupted thread can still close a node completely.
 *
 * @param nanos a value of {@link System#nanoTime}
 */
public record Deadline(long nanos) {

  /** A wait that an interrupt can end. */
  @FunctionalInterface
  public interface TimedWait {
    /** Waits for at most the given time, and returns whether the awaited condition holds. */
    boolean await(long timeoutNanos) throws InterruptedException;
  }

  /** Returns the deadline that expires after a timeout, which may be negative or of any length. */
  public static Deadline after(Duration timeout) {
    return new Deadline(System.nanoTime() + Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
  }

  /** Returns the time until this deadline, which is negative once the deadline has passed. */
  public long remainingNanos() {
    return nanos - System.nanoTime();
  }

  /** Returns whether the wait has succeeded by this deadline. */
  public boolean await(TimedWait wait) {
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          return wait.await(remainingNanos());
        } catch (InterruptedException interrupted) {
          wasInterrupted = true;
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether a future has completed, normally or not, by this deadline. */
  public boolean awaitDone(Future<?> future) {
    return await(timeoutNanos -> {
      try {
        future.get(timeoutNanos, TimeUnit.NANOSECONDS);
        return true;
      } catch (ExecutionException | TimeoutException failedOrLate) {
        return future.isDone();
      }
    });
  }

  /** Returns whether an executor that was shut down has terminated by this deadline. */
  public boolean awaitTermination(ExecutorService executor) {
    return await(timeoutNanos -> executor.awaitTermination(timeoutNanos, TimeUnit.NANOSECONDS));
  }

  /** Returns whether a thread has ended by this deadline, or was never started. */
  public boolean awaitEnd(Thread thread) {
    return await(timeoutNanos -> !thread.isAlive() || thread.join(Duration.ofNanos(timeoutNanos)));
  }
}
