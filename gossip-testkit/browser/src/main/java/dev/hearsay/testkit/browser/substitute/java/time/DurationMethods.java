// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.time;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Substitute methods for {@link Duration}, limited to durations under 292 years. TeaVM's own
 * multiplication and division are slow.
 */
public final class DurationMethods {

  private DurationMethods() {}

  /** Returns whether the duration is greater than zero. */
  public static boolean isPositive(Duration self) {
    return self.compareTo(Duration.ZERO) > 0;
  }

  /** Returns the number of whole seconds in the duration. */
  public static long toSeconds(Duration self) {
    return self.get(ChronoUnit.SECONDS);
  }

  /** Returns the duration multiplied by {@code factor}. */
  public static Duration multipliedBy(Duration self, long factor) {
    return Duration.ofNanos(Math.multiplyExact(self.toNanos(), factor));
  }

  /** Returns the duration divided by {@code divisor}. */
  public static Duration dividedBy(Duration self, long divisor) {
    return Duration.ofNanos(self.toNanos() / divisor);
  }

  /** Returns how many whole times {@code divisor} fits into the duration. */
  public static long dividedBy(Duration self, Duration divisor) {
    return self.toNanos() / divisor.toNanos();
  }
}
