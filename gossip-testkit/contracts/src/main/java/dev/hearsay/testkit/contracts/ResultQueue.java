// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects an adapter's results from any thread and lets a test wait for them. If the adapter uses
 * virtual time, waiting advances the clock.
 */
final class ResultQueue<T> implements Consumer<T> {

  private final BlockingQueue<T> results = new LinkedBlockingQueue<>();
  private final BooleanSupplier advance;
  private final Duration timeout;

  /**
   * Creates an empty queue.
   *
   * @param advance runs the next event in virtual time, or returns false if there is none
   * @param timeout how long to wait for a result, in real time
   */
  ResultQueue(BooleanSupplier advance, Duration timeout) {
    this.advance = advance;
    this.timeout = timeout;
  }

  @Override
  public void accept(T result) {
    results.add(result);
  }

  /** Waits for the next result and removes it; fails if there is none. */
  T next() {
    boolean advanced = true;
    while (results.isEmpty() && advanced) {
      advanced = advance.getAsBoolean();
    }
    T next =
        FailFast.<@Nullable T>waiting(
            "a result", () -> results.poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
    if (next == null) {
      throw new ContractTimeout.Expired("the adapter has not delivered the next result", timeout);
    }
    return next;
  }

  /** Waits for the next {@code count} results and removes them; fails if there are fewer. */
  List<T> next(int count) {
    List<T> taken = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      taken.add(next());
    }
    return taken;
  }

  /** Returns the results that have not been removed yet. */
  List<T> remaining() {
    return List.copyOf(results);
  }
}
