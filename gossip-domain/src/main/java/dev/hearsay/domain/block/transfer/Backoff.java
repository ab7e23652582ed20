// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.transfer;

import dev.hearsay.domain.time.Now;
import java.time.Duration;

/** A series of waits. The first wait is 0.75 s, and each further wait doubles, up to 48 s. */
final class Backoff {

  private static final Duration FIRST = Duration.ofMillis(750);
  private static final int MAX_DOUBLINGS = 6;

  private int count;
  private Duration length = Duration.ZERO;
  private long startNanos;

  /** Starts the next wait. */
  void start(Now now) {
    length = FIRST.multipliedBy(1L << Math.min(count++, MAX_DOUBLINGS));
    startNanos = now.elapsedNanos();
  }

  /** Returns the rest of the current wait, or zero if the wait is over. */
  Duration left(Now now) {
    return now.hasPassed(length, startNanos) ? Duration.ZERO : length.minus(now.since(startNanos));
  }

  /** Returns how many waits of the series have started. */
  int count() {
    return count;
  }

  /** Begins a new series, without ending the current wait. */
  void reset() {
    count = 0;
  }
}
