// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.time;

import java.time.Duration;
import java.time.Instant;

/**
 * The time at which an input is handled, as read from two clocks.
 *
 * @param elapsedNanos nanoseconds on a monotonic clock with an arbitrary origin, used for timeouts
 * @param wall the wall-clock time, used for incarnations and certificate expiry; it may jump
 */
public record Now(long elapsedNanos, Instant wall) {

  /** Returns the time that has passed since {@code earlierElapsedNanos}. */
  public Duration since(long earlierElapsedNanos) {
    return Duration.ofNanos(elapsedNanos - earlierElapsedNanos);
  }

  /** Returns whether at least {@code duration} has passed since {@code earlierElapsedNanos}. */
  public boolean hasPassed(Duration duration, long earlierElapsedNanos) {
    // An application's timeout may be too long for nanoseconds.
    return since(earlierElapsedNanos).compareTo(duration) >= 0;
  }

  /**
   * Returns the wall-clock time in nanoseconds since the epoch, which is the unit of Fabric's
   * incarnation numbers.
   */
  public long wallNanos() {
    return Math.addExact(Math.multiplyExact(wall.getEpochSecond(), 1_000_000_000L), wall.getNano());
  }
}
