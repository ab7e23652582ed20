// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.hearsay.testkit.fault.FaultKind;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each planted bug violates an invariant in a scenario that has no violation without it. */
@Tag("slow")
class PlantedBugsTest {

  private static final Map<Bug, Future<Outcome>> outcomes = new EnumMap<>(Bug.class);
  private static final Map<Run, List<String>> withoutBug = new HashMap<>();
  private static final ExecutorService executor =
      Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

  /** Rule and detail of the first violation of a seed; empty if there is none. */
  private record Outcome(long seed, List<String> violation) {}

  private record Run(long seed, boolean commits, List<FaultKind> triggers) {}

  /** The first bug for each invariant. */
  static List<Bug> firstBugs() {
    Map<String, Bug> first = new LinkedHashMap<>();
    Arrays.stream(Bug.values()).forEach(bug -> first.putIfAbsent(bug.rule(), bug));
    return List.copyOf(first.values());
  }

  /** Bugs for invariants that have another one. */
  static List<Bug> furtherBugs() {
    List<Bug> first = firstBugs();
    return Arrays.stream(Bug.values()).filter(bug -> !first.contains(bug)).toList();
  }

  /** Bugs are searched for in parallel. */
  @BeforeAll
  static void search() {
    firstBugs().forEach(bug -> outcomes.put(bug, executor.submit(() -> find(bug))));
  }

  @AfterAll
  static void end() {
    executor.shutdownNow();
  }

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

  @ParameterizedTest
  @MethodSource("firstBugs")
  void bugIsReportedByItsInvariant(Bug bug) throws Exception {
    assertReported(bug, Objects.requireNonNull(outcomes.get(bug)).get());
  }

  @ParameterizedTest
  @Tag("nightly")
  @MethodSource("furtherBugs")
  void furtherBugIsReportedByTheSameInvariant(Bug bug) {
    assertReported(bug, find(bug));
  }

  private static void assertReported(Bug bug, Outcome outcome) {
    assertThat(outcome.violation()).isNotEmpty();
    assertThat(outcome.violation().getFirst())
        .as("seed %d: %s", outcome.seed(), outcome.violation())
        .isEqualTo(bug.rule());
    assertThat(
            withoutBug.computeIfAbsent(
                new Run(outcome.seed(), bug.needsCommits(), bug.triggers()),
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
