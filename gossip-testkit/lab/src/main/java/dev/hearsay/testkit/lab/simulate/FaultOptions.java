// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.Nearest;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The options for a simulation's faults. */
final class FaultOptions {
  @Option(
      names = "--faults",
      paramLabel = "NAME,...",
      description =
          "the kinds of random faults to inject, or all or none; an unknown name prints the list"
              + " (default: ${DEFAULT-VALUE})")
  private String names = "none";

  @Option(
      names = "--fault-count",
      paramLabel = "N",
      description = "number of faults (default: ${DEFAULT-VALUE})")
  private int count = Faults.DEFAULT_COUNT;

  @Option(
      names = "--steady-faults",
      description =
          "makes every fault last from the first block after the warm-up to the last block, at full"
              + " strength, each on different non-publishing nodes; by default, faults are random")
  private boolean steady;

  /**
   * Returns the faults to generate.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the invalid option
   */
  Faults faults(boolean commits) {
    UsageCheck.requireRange("--fault-count", count, 0, FaultSchedule.MAX_FAULTS);
    List<FaultKind> kinds = kinds(commits);
    return kinds.isEmpty() || count == 0 ? Faults.NONE : new Faults(kinds, count, steady);
  }

  private List<FaultKind> kinds(boolean commits) {
    return switch (names.toLowerCase(Locale.ROOT)) {
      case "none" -> List.of();
      case "all" -> List.copyOf(ScenarioSettings.faultKinds(commits));
      case String some ->
          Arrays.stream(some.split(",", -1)).map(name -> kind(name, commits)).toList();
    };
  }

  private static FaultKind kind(String name, boolean commits) {
    List<String> known =
        ScenarioSettings.faultKinds(commits).stream().map(FaultKind::name).toList();
    String asked = name.strip().toUpperCase(Locale.ROOT).replace('-', '_');
    if (!known.contains(asked)) {
      UsageCheck.require(
          ScenarioSettings.faultKinds(!commits).stream()
              .noneMatch(kind -> kind.name().equals(asked)),
          "--faults: %s %s --commit"
              .formatted(asked, commits ? "cannot be combined with" : "needs"));
      throw new IllegalArgumentException(
          "--faults: unknown fault '%s', did you mean %s? Use all, none, or %s"
              .formatted(name, Nearest.to(name, known), String.join(", ", known)));
    }
    return FaultKind.valueOf(asked);
  }
}
