// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Waits that end as soon as the waiting thread is interrupted. Awaitility is not used for them,
 * because it ignores interrupts and obeys the defaults that a test has set for its own waits.
 */
final class Waiting {
  private static final long POLL_MILLIS = 200;

  private Waiting() {}

  /** A condition whose check may fail, which ends the wait. */
  interface Condition {
    boolean isMet() throws IOException;
  }

  /**
   * Polls a condition on another thread, so that a slow check delays neither the timeout nor an
   * interrupt.
   *
   * @param what the subject of the wait, for the exception's message
   * @return whether the condition became true before the timeout
   * @throws IllegalStateException if this thread is interrupted; the interrupt status stays set
   */
  static boolean until(String what, Duration timeout, Condition condition) {
    String activity = "waiting for " + what;
    requireNotInterrupted(activity);
    ScheduledExecutorService poller =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("hearsay-poller").daemon().factory());
    CompletableFuture<Boolean> met = new CompletableFuture<>();
    try {
      var _ =
          poller.scheduleWithFixedDelay(
              () -> poll(condition, met), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
      return resultOf(
          activity, met.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS));
    } finally {
      poller.shutdown();
    }
  }

  private static void poll(Condition condition, CompletableFuture<Boolean> met) {
    try {
      if (!met.isDone() && condition.isMet()) {
        met.complete(true);
      }
    } catch (IOException e) {
      met.completeExceptionally(new UncheckedIOException(e));
    } catch (RuntimeException | Error e) {
      met.completeExceptionally(e);
    }
  }

  /**
   * Waits for a result, or throws the exception that its task threw.
   *
   * @param activity what the thread is doing, for the exception's message
   * @throws IllegalStateException if this thread is interrupted; the interrupt status stays set
   */
  static <T> T resultOf(String activity, Future<T> result) {
    try {
      return result.get();
    } catch (InterruptedException e) {
      throw interrupted(activity, e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException reason
          ? reason
          : new IllegalStateException("failed while " + activity, e);
    }
  }

  /** Throws an {@link IllegalStateException} if this thread is interrupted. */
  static void requireNotInterrupted(String activity) {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted(activity, new InterruptedException());
    }
  }

  /** Restores this thread's interrupt status, and returns the exception to throw. */
  static IllegalStateException interrupted(String activity, Exception cause) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("interrupted while " + activity, cause);
  }

  /**
   * Returns whether a failure is the result of an interrupt. Testcontainers and the Docker client
   * wrap an interrupt in their own exceptions, and do not always restore the interrupt status.
   */
  static boolean isInterrupt(Throwable failure) {
    return Thread.currentThread().isInterrupted()
        || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .anyMatch(InterruptedException.class::isInstance);
  }
}
