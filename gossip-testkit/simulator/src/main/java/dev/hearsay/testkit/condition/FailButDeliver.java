// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;

/**
 * Tells the sender that its link has broken, but still delivers the envelopes that the sender
 * wrote.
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
