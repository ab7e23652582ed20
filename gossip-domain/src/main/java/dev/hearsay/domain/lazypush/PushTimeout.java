// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.lazypush;

import dev.hearsay.domain.block.missing.DelayEstimate;
import java.time.Duration;

/**
 * How long a node waits for a push before it requests a block that is known to exist.
 *
 * <p>The timeout is a {@link DelayEstimate} of the time from learning that a block exists to
 * receiving the block by push. It starts at 50 ms. {@code LargePushDetector} extends the wait while
 * pushed blocks are large. If a push arrives after the block has already been fetched, the delay is
 * left out of the estimate, because such a late push indicates a slow sender rather than a slow
 * network.
 */
final class PushTimeout {

  private static final long INITIAL_NANOS = Duration.ofMillis(50).toNanos();
  private static final long MIN_NANOS = Duration.ofMillis(5).toNanos();

  private static final long MAX_NANOS = Duration.ofMillis(500).toNanos();

  private final DelayEstimate delayNanos = new DelayEstimate(INITIAL_NANOS);

  /**
   * Records the delay from learning that a block exists to receiving the block by push. The delay
   * is zero if the push came first. Delays of 500 ms or more are ignored, because they only show
   * that the sender was paused. Counting them would delay the repair of every later loss. See
   * {@code RecoveryScenario.LOSS_IN_STREAM} and {@code RecoveryScenario.LOSS_AFTER_LARGE_BLOCKS}.
   */
  void learn(Duration delay) {
    long nanos = delay.toNanos();
    if (nanos < MAX_NANOS) {
      delayNanos.add(nanos);
    }
  }

  /** Returns the current timeout, which is between 5 and 500 ms. */
  Duration get() {
    return Duration.ofNanos(Math.clamp(delayNanos.bound(), MIN_NANOS, MAX_NANOS));
  }
}
