// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Enforces a deadline on operations that call a native library. Thread-safe.
 *
 * <p>A native call cannot be interrupted, so operations run on daemon threads, one operation at a
 * time. An operation that misses its deadline is abandoned, but its thread stays blocked. Later
 * operations then fail immediately until the abandoned one returns. However, the abandoned
 * operation may never return, for example if the connection is dead. Another operation is therefore
 * let through after a pause, and the pause doubles each time. At most {@value #MAX_ABANDONED}
 * threads are ever blocked.
 */
final class Watchdog {

  static final int MAX_ABANDONED = 8;

  private final String library;
  private final LongSupplier nanoTime;
  private final ExecutorService threads = Threads.pool("hsm", MAX_ABANDONED);

  /** Held while waiting for an operation. Guards the fields below. */
  private final Lock turn = new ReentrantLock(true);

  private final List<Future<?>> abandoned = new ArrayList<>();
  private long pauseEndNanos;

  Watchdog(String library, LongSupplier nanoTime) {
    this.library = library;
    this.nanoTime = nanoTime;
    this.pauseEndNanos = nanoTime.getAsLong();
  }

  /**
   * Runs an operation and returns its result.
   *
   * @param timeout the time limit, which applies once to the wait for other callers and again to
   *     the operation itself
   * @throws TokenException if the timeout expires or the caller is interrupted
   */
  <T> T call(Duration timeout, Supplier<T> operation) {
    try {
      if (!turn.tryLock(timeout.toNanos(), NANOSECONDS)) {
        throw timedOut(timeout);
      }
      try {
        rejectWhileBlocked();
        return await(threads.submit(operation::get), timeout);
      } finally {
        turn.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TokenException.unavailable("interrupted while waiting for " + library, e);
    }
  }

  private void rejectWhileBlocked() {
    long now = nanoTime.getAsLong();
    if (abandoned.removeIf(Future::isDone)) {
      pauseEndNanos = now;
    }
    if (abandoned.size() >= MAX_ABANDONED || now - pauseEndNanos < 0) {
      throw TokenException.unavailable(
          "the HSM has not responded to an earlier call to " + library, null);
    }
  }

  private <T> T await(Future<T> running, Duration timeout) throws InterruptedException {
    try {
      return running.get(timeout.toNanos(), NANOSECONDS);
    } catch (TimeoutException e) {
      pauseEndNanos = nanoTime.getAsLong() + (timeout.toNanos() << abandoned.size());
      abandoned.add(running);
      throw timedOut(timeout);
    } catch (InterruptedException e) {
      abandoned.add(running);
      throw e;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
    }
  }

  private TokenException timedOut(Duration timeout) {
    return TokenException.unavailable(
        "the HSM did not respond to a call to %s within %s ms"
            .formatted(library, timeout.toMillis()),
        new TimeoutException());
  }
}
