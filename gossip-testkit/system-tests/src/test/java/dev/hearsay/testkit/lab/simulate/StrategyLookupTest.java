// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.lab.LabCommand;
import org.junit.jupiter.api.Test;

/** The {@code simulate} command looks up strategies in the composition root. */
class StrategyLookupTest {
  @Test
  void unknownStrategyIsAnErrorThatListsTheKnownStrategies() {
    assertThat(new LabCommand("simulate").usageError("--strategy", "rumour"))
        .contains("--strategy: 'rumour' is unknown; use prefix-tree,");
  }
}
