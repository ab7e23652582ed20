// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.port.Randomness;
import java.time.Duration;

/**
 * The delays between attempts to reach a seed that has not started yet or has gone down.
 *
 * <p>Most such seeds are available within a minute, and a seed that has no seeds of its own is
 * alone until another node calls it. The delay is therefore short for one {@code
 * reconnectInterval}: 0.8 s for the first 25 s by default. After that, the delay doubles every
 * eight attempts until it equals {@code reconnectInterval}. An address that stays dead thus costs
 * about 55 extra attempts, once.
 *
 * <p>With the default settings, a seed that is down for less than a minute is called within about
 * three seconds of its return.
 */
final class SeedBackOff {

  private static final int DOUBLINGS = 5;
  private static final int QUICK_ATTEMPTS = 1 << DOUBLINGS;
  private static final int ATTEMPTS_PER_DOUBLING = 8;

  /** The last attempt that is followed by a delay shorter than {@code reconnectInterval}. */
  static final int LAST_EARLY_ATTEMPT = QUICK_ATTEMPTS + (DOUBLINGS - 1) * ATTEMPTS_PER_DOUBLING;

  /**
   * A delay is divided by this number to get the maximum jitter. Without jitter, nodes whose
   * attempts failed at the same time would also retry at the same time.
   */
  private static final int JITTER_FRACTION = 10;

  private final Duration shortest;
  private final Randomness randomness;

  SeedBackOff(DiscoveryContext node) {
    this.shortest = node.settings().reconnectInterval().dividedBy(QUICK_ATTEMPTS);
    this.randomness = node.services().randomness();
  }

  /** Returns the delay that follows an attempt. Attempts are numbered from 1. */
  Duration after(int attempt) {
    int slowAttempts = Math.max(0, attempt - QUICK_ATTEMPTS);
    int doublings = (slowAttempts + ATTEMPTS_PER_DOUBLING - 1) / ATTEMPTS_PER_DOUBLING;
    long nanos = shortest.toNanos() << Math.min(doublings, DOUBLINGS);
    int jitter = Math.clamp(nanos / JITTER_FRACTION, 1, Integer.MAX_VALUE);
    return Duration.ofNanos(nanos - randomness.nextInt(jitter));
  }
}
