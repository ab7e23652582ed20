// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.hearsay.testkit.fault.FaultKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each planted bug violates an invariant in a scenario that has no violation without it. */
class PlantedBugsTest {

  private static final Map<Run, List<String>> withoutBug = new HashMap<>();

  /** Rule and detail of the first violation of a seed; empty if there is none. */
  private record Outcome(long seed, List<String> violation) {}

  private record Run(long seed, boolean commits, boolean follows, List<FaultKind> triggers) {}

  private static Outcome find(Bug bug) {
    var run = new BuggyClassLoader(bug).seedRun();
    for (long seed : bug.seeds()) {
      List<String> violation = run.apply(seed);
      if (!violation.isEmpty()) {
        return new Outcome(seed, violation);
      }
    }
    return new Outcome(0, List.of());
  }

  /** Finds out quickly if a refactoring has removed the place of a bug. */
  @ParameterizedTest
  @EnumSource
  void bugCanBePlanted(Bug bug) throws ClassNotFoundException {
    assertThat(Class.forName(bug.owner(), true, new BuggyClassLoader(bug)).getClassLoader())
        .isInstanceOf(BuggyClassLoader.class);
  }

  @ParameterizedTest
  @Tag("nightly")
  @EnumSource
  void bugIsReportedByItsInvariant(Bug bug) {
    Outcome outcome = find(bug);

    assertThat(outcome.violation()).isNotEmpty();
    assertThat(outcome.violation().getFirst())
        .as("seed %d: %s", outcome.seed(), outcome.violation())
        .isEqualTo(bug.rule());
    assertThat(
            withoutBug.computeIfAbsent(
                new Run(
                    outcome.seed(),
                    bug.needsCommits(),
                    bug.needsFollowedChannels(),
                    bug.triggers()),
                run -> new SeedRun(bug.name()).apply(run.seed())))
        .as("seed %d without the bug", outcome.seed())
        .isEmpty();
  }

  @Test
  void bugWithoutAPlaceIsRejected() throws Exception {
    byte[] other = BuggyClassLoader.codeOf("dev.hearsay.domain.id.Bytes");

    assertThatIllegalStateException()
        .isThrownBy(() -> Bug.SECRET_SENT_IN_RESPONSE.plant(other))
        .withMessageContaining("no place for SECRET_SENT_IN_RESPONSE");
  }
}
