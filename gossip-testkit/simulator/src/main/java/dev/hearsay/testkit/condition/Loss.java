// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.List;

/**
 * Silently drops envelopes while the link stays up.
 *
 * @param probability the probability that an envelope is dropped
 */
public record Loss(Probability probability) implements LinkCondition {

  @Override
  public List<Passage> pass(Passage passage) {
    return probability.occurs() ? List.of() : List.of(passage);
  }
}
