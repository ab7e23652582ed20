// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.util.concurrent;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Substitute methods for {@link TimeUnit}. */
public final class TimeUnitMethods {

  private TimeUnitMethods() {}

  /** Converts a duration to the given unit. The duration must be under 292 years. */
  public static long convert(TimeUnit self, Duration duration) {
    return self.convert(duration.toNanos(), TimeUnit.NANOSECONDS);
  }
}
