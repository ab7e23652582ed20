// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;

/**
 * Breaks links when they are written to, and loses what was on its way. They may be dialled again
 * at once.
 *
 * @param probability for each envelope
 */
@InternalApi
public record Reset(Probability probability) implements LinkCondition {

  @Override
  public LinkBreak breaks() {
    return probability.occurs() ? LinkBreak.BOTH : LinkBreak.NONE;
  }
}
