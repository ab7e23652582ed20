// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.LinkBreak;
import dev.hearsay.testkit.memory.LinkCondition;

/**
 * Breaks a link when it is written to, dropping everything in flight. The link can be redialed
 * immediately.
 *
 * @param probability the probability that an envelope triggers a reset
 */
@InternalApi
public record Reset(Probability probability) implements LinkCondition {

  @Override
  public LinkBreak breaks() {
    return probability.occurs() ? LinkBreak.BOTH : LinkBreak.NONE;
  }
}
