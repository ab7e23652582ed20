// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.List;

/**
 * Flips one bit in an envelope's payload, signature or secret.
 *
 * @param probability the probability that an envelope is corrupted
 */
@InternalApi
public record Corruption(Probability probability) implements LinkCondition {

  @Override
  public List<Passage> pass(Passage passage) {
    return List.of(
        probability.occurs() ? passage.replacedBy(corrupted(passage.envelope())) : passage);
  }

  private Envelope corrupted(Envelope envelope) {
    return EnvelopeParts.changeOne(envelope, probability, this::flipABit);
  }

  private Bytes flipABit(Bytes part) {
    byte[] bytes = part.toArray();
    bytes[probability.draw(bytes.length)] ^= (byte) (1 << probability.draw(Byte.SIZE));
    return Bytes.wrap(bytes);
  }
}
