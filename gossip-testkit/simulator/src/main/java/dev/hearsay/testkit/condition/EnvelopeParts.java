// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Modifies one of the byte strings in an envelope. */
final class EnvelopeParts {

  private EnvelopeParts() {}

  /**
   * Returns a copy of an envelope with one part changed: the payload, the signature, or the
   * secret's payload or signature. Each non-empty part is equally likely to be chosen. An empty
   * envelope is returned unchanged.
   */
  static Envelope changeOne(Envelope envelope, Probability random, UnaryOperator<Bytes> change) {
    List<Bytes> parts = new ArrayList<>(List.of(envelope.payload(), envelope.signature()));
    envelope
        .secret()
        .ifPresent(secret -> {
          parts.add(secret.payload());
          parts.add(secret.signature());
        });
    List<Integer> candidates =
        IntStream.range(0, parts.size()).filter(i -> !parts.get(i).isEmpty()).boxed().toList();
    if (candidates.isEmpty()) {
      return envelope;
    }
    int changed = candidates.get(random.draw(candidates.size()));
    parts.set(changed, change.apply(parts.get(changed)));
    Envelope copy = Envelope.signed(parts.get(0), parts.get(1));
    return envelope.secret().isEmpty()
        ? copy
        : copy.withSecret(new SecretEnvelope(parts.get(2), parts.get(3)));
  }
}
