// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Notices a wait that has lasted too long, such as a call of the application. Thread-safe. */
final class CallWatch {
  private final Duration timeout;
  private final Supplier<Now> clock;
  private volatile @Nullable Now begun;

  CallWatch(Duration timeout, Supplier<Now> clock) {
    this.timeout = timeout;
    this.clock = clock;
  }

  /** Starts the wait, unless it has started already. */
  void begin() {
    if (begun == null) {
      begun = clock.get();
    }
  }

  void end() {
    begun = null;
  }

  boolean isOverdue() {
    Now start = begun;
    return start != null && clock.get().hasPassed(timeout, start.elapsedNanos());
  }
}
