// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.List;

/**
 * Truncates an envelope's payload, signature or secret, possibly to zero length.
 *
 * @param probability the probability that an envelope is truncated
 */
@InternalApi
public record Truncation(Probability probability) implements LinkCondition {

  @Override
  public List<Passage> pass(Passage passage) {
    return List.of(
        probability.occurs() ? passage.replacedBy(truncated(passage.envelope())) : passage);
  }

  private Envelope truncated(Envelope envelope) {
    return EnvelopeParts.changeOne(
        envelope, probability, part -> part.slice(0, probability.draw(part.length())));
  }
}
