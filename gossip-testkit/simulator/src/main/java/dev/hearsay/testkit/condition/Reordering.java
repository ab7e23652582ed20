// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.List;

/**
 * Delays envelopes so that later ones of the same link overtake them, which a real transport never
 * does.
 *
 * @param probability for each envelope
 * @param most the longest delay
 */
@InternalApi
public record Reordering(Probability probability, Duration most) implements LinkCondition {

  /** Checks the bounds. */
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
