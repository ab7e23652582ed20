// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.condition;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.testkit.memory.Access;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.util.List;

/**
 * Loses everything in this direction without a report: open links stay up, and dials time out. When
 * a side closes its link meanwhile, the other one learns of it by the reset of its next message
 * after the silence.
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
