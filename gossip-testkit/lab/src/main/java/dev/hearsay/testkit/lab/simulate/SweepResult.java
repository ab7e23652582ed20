// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;
import static dev.hearsay.testkit.lab.load.JsonValues.hundredths;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.ScenarioReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The totals across many runs, including a list of up to {@value #MAX_FAILED} failed seeds. This
 * class is not thread-safe.
 */
final class SweepResult {
  static final int MAX_FAILED = 10_000;

  private static final double THOUSAND = 1_000.0;

  private final TreeSet<Long> failed = new TreeSet<>();
  private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
  private final Map<Rejection, Long> rejections = new EnumMap<>(Rejection.class);
  private long seeds;
  private long failures;
  private long events;
  private Duration simulated = Duration.ZERO;

  /**
   * Adds an outcome. Returns the lines that describe its failure, or an empty list if it succeeded.
   */
  List<String> add(RunOutcome outcome) {
    seeds++;
    List<String> failure =
        switch (outcome) {
          case RunOutcome.Finished(ScenarioReport report) -> addFinished(report);
          case RunOutcome.Crashed crashed -> describe(crashed);
        };
    if (!failure.isEmpty()) {
      failures++;
      if (failed.size() < MAX_FAILED) {
        failed.add(outcome.seed());
      }
    }
    return failure;
  }

  private List<String> addFinished(ScenarioReport report) {
    events += report.run().events();
    simulated = simulated.plus(report.run().simulated());
    report.counts().faultsInjected().forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    report.counts().rejections().forEach((kind, count) -> rejections.merge(kind, count, Long::sum));
    return report.violations().isEmpty() ? List.of() : describe(report);
  }

  private static List<String> describe(ScenarioReport report) {
    List<String> lines = new ArrayList<>();
    Violation first = report.violations().getFirst();
    int more = report.violations().size() - 1;
    lines.add(
        "seed %s failed: '%s' after %s: %s%s"
            .formatted(
                report.settings().seed(),
                first.rule(),
                ReportFormat.time(first.at()),
                first.detail(),
                more == 0 ? "" : "; and " + more + " more"));
    lines.add("  " + report.settings().command());
    return lines;
  }

  private static List<String> describe(RunOutcome.Crashed crashed) {
    return List.of(
        "seed %s crashed: %s".formatted(crashed.seed(), crashed.cause()), "  " + crashed.command());
  }

  long seeds() {
    return seeds;
  }

  long failures() {
    return failures;
  }

  /** Returns the lines of the summary. */
  List<String> summary(Collection<FaultKind> asked, double wallSeconds) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s, %s failed, in %s s; %s simulated, %s times as fast as real time"
            .formatted(
                ReportFormat.count(seeds, "seed"),
                ReportFormat.count(failures),
                ReportFormat.number(wallSeconds),
                ReportFormat.time(simulated),
                ReportFormat.number(
                    simulated.toMillis() / THOUSAND / Math.max(wallSeconds, 1e-3))));
    lines.addAll(ReportFormat.counts("faults", RunJson.faults(asked, faults)));
    lines.addAll(ReportFormat.counts("rejections", byName(rejections)));
    if (!failed.isEmpty()) {
      lines.add("failed: " + failed);
    }
    return lines;
  }

  /** Returns the JSON fields in output order. */
  Map<String, @Nullable Object> toJson(Collection<FaultKind> asked, double wallSeconds) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("seeds", seeds);
    json.put("failed", List.copyOf(failed));
    json.put("wallSeconds", hundredths(wallSeconds));
    json.put("simulatedSeconds", simulated.toMillis() / THOUSAND);
    json.put("events", events);
    json.put("faultsInjected", RunJson.faults(asked, faults));
    json.put("rejections", byName(rejections));
    return json;
  }
}
