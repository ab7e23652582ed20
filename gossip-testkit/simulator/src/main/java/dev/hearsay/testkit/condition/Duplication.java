// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.List;

/**
 * Delivers envelopes twice, one copy right after the other.
 *
 * @param probability the probability that an envelope is duplicated
 */
@InternalApi
public record Duplication(Probability probability) implements LinkCondition {

  @Override
  public List<Passage> pass(Passage passage) {
    return probability.occurs() ? List.of(passage, passage) : List.of(passage);
  }
}
