// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Interruptible waits for polling loops and fixed-rate loops. */
@InternalApi
public final class Pacer {
  private Pacer() {}

  /**
   * Waits for at most {@code nanos} nanoseconds. Returns immediately if {@code nanos} is not
   * positive.
   *
   * @throws InterruptedException if the thread was interrupted
   */
  public static void await(long nanos) throws InterruptedException {
    if (nanos > 0) {
      LockSupport.parkNanos(nanos);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted while waiting to publish");
    }
  }

  /**
   * Waits until {@code time} has elapsed.
   *
   * @throws InterruptedException if the thread was interrupted
   */
  public static void pause(Duration time) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      await(left);
    }
  }
}
