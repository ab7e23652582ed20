// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;

/**
 * Tells the writer that its link broke, but still delivers the envelopes that were written.
 *
 * @param probability the probability that an envelope triggers the failure
 */
@InternalApi
public record FailButDeliver(Probability probability) implements LinkCondition {

  @Override
  public LinkBreak breaks() {
    return probability.occurs() ? LinkBreak.WRITER : LinkBreak.NONE;
  }
}
