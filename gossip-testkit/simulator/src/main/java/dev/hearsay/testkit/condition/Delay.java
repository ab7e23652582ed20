// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.List;

/**
 * Delays everything, also dials and the ends of links. A link keeps its order, so a late envelope
 * delays those behind it.
 *
 * @param randomness chooses each delay
 * @param shortest the shortest delay
 * @param jitter how much longer it may be, at most
 */
@InternalApi
public record Delay(Randomness randomness, Duration shortest, Duration jitter)
    implements LinkCondition {

  /** Checks the bounds. */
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
