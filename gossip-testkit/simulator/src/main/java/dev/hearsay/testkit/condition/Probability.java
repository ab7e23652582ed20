// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.port.Randomness;

/**
 * The probability that a condition affects an envelope.
 *
 * @param randomness the source of the random decision for each envelope
 * @param perMille the probability in thousandths, from 0 to 1000
 */
public record Probability(Randomness randomness, int perMille) {

  private static final int CERTAIN = 1_000;

  /** Checks that the probability is in range. */
  public Probability {
    if (perMille < 0 || perMille > CERTAIN) {
      throw new IllegalArgumentException(
          "probability of " + perMille + " per mille; it must be from 0 to " + CERTAIN);
    }
  }

  /** Returns whether the next envelope is affected. Draws exactly one random number. */
  boolean occurs() {
    return randomness.nextInt(CERTAIN) < perMille;
  }

  /** Returns a random number from 0 (inclusive) to {@code bound} (exclusive). */
  int draw(int bound) {
    return randomness.nextInt(bound);
  }
}
