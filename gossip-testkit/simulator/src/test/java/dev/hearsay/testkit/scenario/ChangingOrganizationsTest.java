// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.scenario.ChangingOrganizations.Change;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The system property {@code simulation.seeds} increases the number of seeds. */
@Tag("slow")
class ChangingOrganizationsTest {

  private static final int SEEDS = Math.max(4, Integer.getInteger("simulation.seeds", 0));

  @Test
  void noSeedViolatesAnInvariantAndTogetherTheyMakeEveryKindOfChange() {
    Set<Change> changes = EnumSet.noneOf(Change.class);
    for (long seed = 1; seed <= SEEDS; seed++) {
      ChangingOrganizations scenario = new ChangingOrganizations(seed);

      assertThat(scenario.run()).isEmpty();

      changes.addAll(scenario.changes());
    }
    assertThat(changes).containsExactlyInAnyOrder(Change.values());
  }
}
