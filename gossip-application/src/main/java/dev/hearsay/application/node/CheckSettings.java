// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.time.RateLimiter;

/**
 * The limits on how many signature verifications a single peer may trigger.
 *
 * @param checksPerSecond the sustained rate
 * @param burst the number of verifications allowed in a burst after an idle period
 * @param maxPeers the maximum number of peers whose usage is tracked; beyond that, the least
 *     recently active peers are evicted
 */
public record CheckSettings(int checksPerSecond, int burst, int maxPeers) {

  private static final int MAX_PER_SECOND = 1_000_000;

  /**
   * Validates the values.
   *
   * @throws IllegalArgumentException if a value is not positive, or the rate is too high
   */
  public CheckSettings {
    Require.that(
        checksPerSecond >= 1 && checksPerSecond <= MAX_PER_SECOND,
        "checksPerSecond",
        checksPerSecond,
        "be between 1 and " + MAX_PER_SECOND);
    Require.positive("burst", burst);
    Require.positive("maxPeers", maxPeers);
  }

  /** Creates a rate limiter with these settings. */
  RateLimiter<PkiId> newLimiter() {
    return RateLimiter.perSecond(checksPerSecond, burst, maxPeers);
  }

  /**
   * Returns the defaults. The sustained rate is half the rate at which one CPU can verify
   * signatures, and the burst allows two seconds' worth of verifications.
   */
  public static CheckSettings defaults() {
    return new CheckSettings(4_000, 8_000, 4_096);
  }
}
