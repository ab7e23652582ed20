// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;

/**
 * Breaks a link when it is written to. The link can be redialed immediately.
 *
 * @param probability the probability that an envelope breaks its link
 * @param effect which sides notice, and what happens to the data in flight
 */
@InternalApi
public record Breakage(Probability probability, LinkBreak effect) implements LinkCondition {

  @Override
  public LinkBreak breaks() {
    return probability.occurs() ? effect : LinkBreak.NONE;
  }
}
