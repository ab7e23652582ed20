// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.List;

/**
 * Delays all traffic, including dials and link closures. Links preserve order, so a late envelope
 * also delays the ones after it.
 *
 * @param randomness the source of the random delays
 * @param shortest the minimum delay
 * @param jitter the maximum additional delay
 */
@InternalApi
public record Delay(Randomness randomness, Duration shortest, Duration jitter)
    implements LinkCondition {

  /** Checks that neither duration is negative. */
  public Delay {
    if (shortest.isNegative() || jitter.isNegative()) {
      throw new IllegalArgumentException("delay of " + shortest + " and " + jitter + " more");
    }
  }

  @Override
  public List<Passage> pass(Passage passage) {
    return List.of(passage.later(signalDelay()));
  }

  @Override
  public Duration signalDelay() {
    long extra = Math.floorMod(randomness.nextLong(), jitter.toNanos() + 1);
    return shortest.plusNanos(extra);
  }
}
