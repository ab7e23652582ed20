// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.bytes;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.count;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.number;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.ratio;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.time;

import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.LatencySummary;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.scenario.ScenarioReport.Run;
import dev.hearsay.testkit.scenario.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The report of one run as text. */
final class ReportText {
  private static final double THOUSAND = 1_000.0;
  private static final int FULL_PERCENT = 100;
  private static final int MAX_NAMES = 6;

  private final ScenarioReport report;
  private final List<String> lines = new ArrayList<>();

  private ReportText(ScenarioReport report) {
    this.report = report;
  }

  static List<String> lines(ScenarioReport report, long falsePositives, double wallSeconds) {
    ReportText text = new ReportText(report);
    text.schedule();
    text.members();
    text.deaths(falsePositives);
    text.blocks();
    report.uplink().ifPresent(text::uplink);
    text.counts();
    text.end(wallSeconds);
    return text.lines;
  }

  /** Returns the report of a script. */
  static List<String> lines(InteractiveNetwork network, Run run, double wallSeconds) {
    List<String> lines = new ArrayList<>();
    lines.add("steps, by time since the start");
    for (Script.Step step : network.script().steps()) {
      lines.add(ReportFormat.line(time(step.at()), step.action() + " " + step.value()));
    }
    lines.add("ledger heights");
    network.heights().forEach((node, height) -> lines.add(ReportFormat.line(node, "" + height)));
    lines.add(end(run, wallSeconds));
    return lines;
  }

  private void schedule() {
    if (!report.schedule().faults().isEmpty()) {
      lines.add("faults, by time since the start");
      report.schedule().faults().forEach(this::fault);
    }
  }

  private void fault(Fault fault) {
    Duration start = report.members().formed();
    lines.add(
        "  %-32s %-20s %s, strength %s%%"
            .formatted(
                time(start.plus(fault.begin())) + " to " + time(start.plus(fault.end())),
                fault.kind(),
                nodes(fault.nodes()),
                number(FULL_PERCENT * fault.strength() / (double) Fault.FULL_STRENGTH)));
  }

  private static String nodes(List<String> names) {
    int more = names.size() - MAX_NAMES;
    return String.join(" ", names.subList(0, Math.min(MAX_NAMES, names.size())))
        + (more > 0 ? " and " + more + " more" : "");
  }

  private void members() {
    ScenarioReport.Members members = report.members();
    lines.add("results");
    entry(
        "members",
        members.hasFormed()
            ? "all nodes knew each other after " + time(members.formed())
            : "did not know each other within " + time(members.formed()));
    entry(
        "recovery",
        (report.violations().isEmpty() ? "complete " : "waited ")
            + time(members.healed())
            + " after the end of faults and blocks");
  }

  private void deaths(long falsePositives) {
    entry(
        "deaths",
        report.settings().links().areLossy()
            ? count(falsePositives) + " false, which is not a violation on lossy links"
            : count(report.members().falseDeaths()) + " false");
  }

  private void blocks() {
    ScenarioReport.Blocks blocks = report.blocks();
    long expected = blocks.propagations().stream().mapToLong(Propagation::others).sum();
    entry(
        "blocks",
        "%s of %s deliveries%s"
            .formatted(
                count(blocks.latencies().size()),
                count(expected),
                within(blocks.latency(), blocks.latencies().size())));
    long complete = blocks.propagations().stream().filter(Propagation::isComplete).count();
    entry(
        "last node",
        "%s of %s reached every node of an organization%s"
            .formatted(
                count(complete),
                count(blocks.propagations().size(), "block"),
                within(blocks.lastNode(), complete)));
    entry("copies", number(blocks.copiesPerBlock()) + " of each block in an organization");
  }

  private void uplink(ScenarioReport.UplinkUse use) {
    entry("uplink", "T = " + time(use.copyTime()) + " to send one copy of a block");
    if (use.lastNode().max().isPositive()) {
      entry(
          "",
          "last node after %s T (median), %s T (max)"
              .formatted(
                  ratio(use.inT(use.lastNode().p50())), ratio(use.inT(use.lastNode().max()))));
    }
    entry(
        "",
        "%s copies sent per node, %s by the busiest node, counted in bytes"
            .formatted(ratio(use.copiesPerNode()), ratio(use.copiesOfBusiestNode())));
    if (report.settings().blocks().isStream()) {
      entry(
          "",
          "the stream carried %s%% of the uplink; %s%% was offered"
              .formatted(
                  number(FULL_PERCENT * use.carried()), report.settings().blocks().loadPercent()));
    }
  }

  private static String within(LatencySummary times, long count) {
    return count == 0
        ? ""
        : "; p50 %s, p90 %s, p99 %s, max %s"
            .formatted(time(times.p50()), time(times.p90()), time(times.p99()), time(times.max()));
  }

  private void counts() {
    ScenarioReport.Counts counts = report.counts();
    entry("sent", bytes(counts.bytesSent()));
    if (report.settings().links().areLossy()) {
      entry("lost", count(counts.messagesLost(), "message"));
    }
    lines.addAll(
        ReportFormat.counts(
            "faults", RunJson.faults(report.settings().faults().kinds(), counts.faultsInjected())));
    lines.addAll(ReportFormat.counts("rejections", byName(counts.rejections())));
  }

  private void entry(String label, String text) {
    lines.add(ReportFormat.line(label, text));
  }

  private void end(double wallSeconds) {
    report.violations().forEach(violation -> lines.addAll(violation.toString().lines().toList()));
    lines.add(
        report.violations().isEmpty()
            ? "all invariants held"
            : count(report.violations().size(), "violation"));
    lines.add(end(report.run(), wallSeconds));
    lines.add("repeat with: " + report.settings().command());
  }

  /** Returns the line that reports a run's duration and the trace hash that identifies the run. */
  private static String end(Run run, double wallSeconds) {
    double simulated = run.simulated().toMillis() / THOUSAND;
    return "%s in %s s, %s times as fast as real time; %s, trace %s"
        .formatted(
            time(run.simulated()),
            number(wallSeconds),
            number(simulated / Math.max(wallSeconds, 1e-3)),
            count(run.events(), "event"),
            run.traceHash());
  }
}
