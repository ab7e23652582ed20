// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;

/**
 * Reports to the writer that its link broke, although what it wrote arrives.
 *
 * @param probability for each envelope
 */
@InternalApi
public record FailButDeliver(Probability probability) implements LinkCondition {

  @Override
  public LinkBreak breaks() {
    return probability.occurs() ? LinkBreak.WRITER : LinkBreak.NONE;
  }
}
