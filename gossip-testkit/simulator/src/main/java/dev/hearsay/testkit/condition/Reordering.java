// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.List;

/**
 * Delays envelopes so that later envelopes on the same link overtake them. A real transport never
 * does this.
 *
 * @param probability the probability that an envelope is delayed
 * @param most the maximum delay
 */
@InternalApi
public record Reordering(Probability probability, Duration most) implements LinkCondition {

  /** Checks that the maximum delay is in range. */
  public Reordering {
    if (most.isNegative() || most.compareTo(Duration.ofMinutes(30)) > 0) {
      throw new IllegalArgumentException(most + " late; it must be between 0 and 30 minutes");
    }
  }

  @Override
  public List<Passage> pass(Passage passage) {
    return probability.occurs() ? List.of(passage.outOfOrder().later(delay())) : List.of(passage);
  }

  private Duration delay() {
    return Duration.ofMillis(probability.draw((int) most.toMillis() + 1));
  }
}
