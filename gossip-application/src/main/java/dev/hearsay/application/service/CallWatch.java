// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Notices a wait that has lasted too long, such as a call of the application. Thread-safe. */
final class CallWatch {
  private final Duration patience;
  private final Supplier<Now> clock;
  private volatile @Nullable Now begun;

  CallWatch(Duration patience, Supplier<Now> clock) {
    this.patience = patience;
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
    return start != null && clock.get().hasPassed(patience, start.elapsedNanos());
  }
}
