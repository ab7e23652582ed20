// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Changes one part of an envelope: the payload, the signature, or the secret's payload or
 * signature. Each non-empty part is equally likely to be chosen. An empty envelope is not changed.
 *
 * @param probability the probability that an envelope is damaged
 * @param change returns the damaged version of a part
 */
@InternalApi
public record Damage(Probability probability, UnaryOperator<Bytes> change)
    implements LinkCondition {

  /** Returns a condition that flips one bit. */
  public static Damage flippedBit(Probability probability) {
    return new Damage(probability, part -> flipBit(part, probability));
  }

  /** Returns a condition that truncates a part, possibly to zero length. */
  public static Damage truncation(Probability probability) {
    return new Damage(probability, part -> part.slice(0, probability.draw(part.length())));
  }

  private static Bytes flipBit(Bytes part, Probability random) {
    byte[] bytes = part.toArray();
    bytes[random.draw(bytes.length)] ^= (byte) (1 << random.draw(Byte.SIZE));
    return Bytes.wrap(bytes);
  }

  @Override
  public List<Passage> pass(Passage passage) {
    return List.of(probability.occurs() ? passage.replacedBy(damage(passage.envelope())) : passage);
  }

  private Envelope damage(Envelope envelope) {
    List<Bytes> parts = new ArrayList<>(List.of(envelope.payload(), envelope.signature()));
    envelope
        .secret()
        .ifPresent(secret -> Collections.addAll(parts, secret.payload(), secret.signature()));
    List<Integer> candidates =
        IntStream.range(0, parts.size()).filter(i -> !parts.get(i).isEmpty()).boxed().toList();
    if (candidates.isEmpty()) {
      return envelope;
    }
    int changed = candidates.get(probability.draw(candidates.size()));
    parts.set(changed, change.apply(parts.get(changed)));
    Envelope copy = Envelope.signed(parts.get(0), parts.get(1));
    return envelope.secret().isEmpty()
        ? copy
        : copy.withSecret(new SecretEnvelope(parts.get(2), parts.get(3)));
  }
}
