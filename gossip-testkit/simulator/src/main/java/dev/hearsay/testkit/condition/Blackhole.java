// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.Access;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.List;

/**
 * Silently drops everything in one direction. Open links stay up, and new connection attempts time
 * out. If one side closes its link during the outage, the other side finds out only after the
 * outage, when it sends a message and gets a reset in response.
 */
@InternalApi
public record Blackhole() implements LinkCondition {

  @Override
  public List<Passage> pass(Passage passage) {
    return List.of();
  }

  @Override
  public Access access() {
    return Access.SILENT;
  }
}
