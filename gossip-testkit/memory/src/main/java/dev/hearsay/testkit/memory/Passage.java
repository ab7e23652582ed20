// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.message.Envelope;
import java.time.Duration;

/**
 * One copy of an envelope in flight to the other side of a link.
 *
 * @param envelope the envelope that will arrive, either the original or a modified copy
 * @param delay the latency that conditions have added so far
 * @param inOrder whether the copy stays in order with the link's other envelopes
 */
public record Passage(Envelope envelope, Duration delay, boolean inOrder) {

  /** Creates a passage for an envelope to which no condition has been applied yet. */
  public static Passage of(Envelope envelope) {
    return new Passage(envelope, Duration.ZERO, true);
  }

  /** Returns a copy with a different envelope. */
  public Passage replacedBy(Envelope other) {
    return new Passage(other, delay, inOrder);
  }

  /** Returns a copy with additional delay. */
  public Passage later(Duration extra) {
    return new Passage(envelope, delay.plus(extra), inOrder);
  }

  /** Returns a copy that may overtake other envelopes or be overtaken by them. */
  public Passage outOfOrder() {
    return new Passage(envelope, delay, false);
  }
}
