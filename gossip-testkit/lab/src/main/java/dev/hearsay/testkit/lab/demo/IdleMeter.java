// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static dev.hearsay.testkit.lab.load.JsonValues.hundredths;

import dev.hearsay.testkit.lab.network.ProcessUsage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Measures the CPU time of an idle network. This class is not thread-safe. */
final class IdleMeter {
  private final long periodNanos;
  private @Nullable Start start;
  private @Nullable Double cost;

  private record Start(long nanos, long cpuNanos) {}

  /**
   * Creates a meter that measures for {@code period}. A period of zero disables the measurement.
   */
  IdleMeter(Duration period) {
    this.periodNanos = period.toNanos();
  }

  /**
   * Starts the measurement on the first call. Returns true once the measurement has finished, or if
   * none was requested.
   */
  boolean measure(long nowNanos) {
    if (start == null) {
      start = new Start(nowNanos, ProcessUsage.cpuNanos());
    }
    long elapsed = nowNanos - start.nanos();
    if (cost == null && periodNanos > 0 && elapsed >= periodNanos) {
      double share = (double) (ProcessUsage.cpuNanos() - start.cpuNanos()) / elapsed;
      cost = hundredths(share * Duration.ofMinutes(1).toSeconds());
    }
    return elapsed >= periodNanos;
  }

  /** Returns the CPU time in seconds per minute, or null until the measurement has finished. */
  @Nullable Double cost() {
    return cost;
  }
}
