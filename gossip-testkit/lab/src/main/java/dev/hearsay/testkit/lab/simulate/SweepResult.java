// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;
import static dev.hearsay.testkit.lab.load.JsonValues.hundredths;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.count;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.number;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.time;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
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
   * Adds a finished run. Returns the lines that describe its failure, or an empty list if it
   * succeeded.
   */
  List<String> add(ScenarioReport report) {
    seeds++;
    events += report.run().events();
    simulated = simulated.plus(report.run().simulated());
    report.counts().faultsInjected().forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    report.counts().rejections().forEach((kind, count) -> rejections.merge(kind, count, Long::sum));
    if (report.violations().isEmpty()) {
      return List.of();
    }
    Violation first = report.violations().getFirst();
    int more = report.violations().size() - 1;
    String others = more == 0 ? "" : "; and " + more + " more";
    return fail(
        report.settings(),
        "failed: '%s' after %s: %s%s"
            .formatted(first.rule(), time(first.at()), first.detail(), others));
  }

  /**
   * Adds a run that threw an exception, which indicates a bug. Returns the lines that describe it.
   */
  List<String> addCrash(ScenarioSettings scenario, RuntimeException cause) {
    seeds++;
    return fail(scenario, "crashed: " + cause);
  }

  private List<String> fail(ScenarioSettings scenario, String problem) {
    failures++;
    if (failed.size() < MAX_FAILED) {
      failed.add(scenario.seed());
    }
    return List.of("seed " + scenario.seed() + " " + problem, "  " + scenario.command());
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
                count(seeds, "seed"),
                count(failures),
                number(wallSeconds),
                time(simulated),
                number(simulated.toMillis() / THOUSAND / Math.max(wallSeconds, 1e-3))));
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
