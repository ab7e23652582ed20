// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import java.time.Duration;

/**
 * How long a node waits for the push of a block that it knows to exist before it asks for it.
 *
 * <p>It is a {@link DelayEstimate} of how long pushes come after the first evidence, and begins at
 * 50 ms. {@link LargePushDetector} extends the wait while pushed blocks are large. A push that
 * comes later than the answer to a question does not count: its sender is slow, not the network.
 */
final class PushTimeout {

  private static final long INITIAL_NANOS = Duration.ofMillis(50).toNanos();
  private static final long MIN_NANOS = Duration.ofMillis(5).toNanos();

  private static final long MAX_NANOS = Duration.ofMillis(500).toNanos();

  private final DelayEstimate delayNanos = new DelayEstimate(INITIAL_NANOS);

  /**
   * A push came this long after the first evidence of its block; zero if it came before. Half a
   * second or more says only that its sender was stopped in the meantime.
   */
  void learn(Duration delay) {
    long nanos = delay.toNanos();
    if (nanos < MAX_NANOS) {
      delayNanos.add(nanos);
    }
  }

  /** Between 5 and 500 ms. */
  Duration get() {
    return Duration.ofNanos(Math.clamp(delayNanos.bound(), MIN_NANOS, MAX_NANOS));
  }
}
