// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import com.sun.management.OperatingSystemMXBean;
import dev.hearsay.testkit.lab.demo.DemoResult.IdleCost;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Measures the CPU time of an idle network. This class is not thread-safe. */
final class IdleMeter {
  private final long periodNanos;
  private State state = new State.Waiting();

  private sealed interface State {
    record Waiting() implements State {}

    record Measuring(long sinceNanos, long cpuNanos) implements State {}

    record Done(IdleCost cost) implements State {}
  }

  /**
   * Creates a meter that measures for {@code period}. A period of zero disables the measurement.
   */
  IdleMeter(Duration period) {
    this.periodNanos = period.toNanos();
    if (period.isZero()) {
      state = new State.Done(new IdleCost.Unknown());
    }
  }

  /** Starts the measurement. Has no effect after the first call. */
  void begin(long nowNanos) {
    if (state instanceof State.Waiting) {
      state = new State.Measuring(nowNanos, cpuNanos());
    }
  }

  /** Returns true if the measurement has finished or none was requested. */
  boolean isDone(long nowNanos) {
    if (state instanceof State.Measuring(long since, long cpu) && nowNanos - since >= periodNanos) {
      double share = (double) (cpuNanos() - cpu) / (nowNanos - since);
      double perMinute = share * Duration.ofMinutes(1).toSeconds();
      state = new State.Done(new IdleCost.Measured(Math.round(perMinute * 100) / 100.0));
    }
    return state instanceof State.Done;
  }

  /** Returns the result, which is unknown until the measurement has finished. */
  IdleCost cost() {
    return state instanceof State.Done(IdleCost cost) ? cost : new IdleCost.Unknown();
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }
}
