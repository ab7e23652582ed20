// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;
import static dev.hearsay.testkit.lab.load.JsonValues.hundredths;

import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.invariant.Violation;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.LatencySummary;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioReport.Propagation;
import dev.hearsay.testkit.scenario.ScenarioReport.Run;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The result of one run as JSON. Scripts depend on the names of the fields. */
final class RunJson {
  private static final double NANOS_PER_MILLI = 1e6;

  private RunJson() {}

  /**
   * Returns the JSON fields in output order.
   *
   * @param cpuSeconds the CPU time that all threads used during {@code wallSeconds}
   */
  static Map<String, @Nullable Object> of(
      ScenarioReport report, double wallSeconds, double cpuSeconds) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("seed", report.settings().seed());
    json.put("nodes", report.settings().size().nodes());
    json.put("orgs", report.settings().size().orgs());
    json.put("simulatedSeconds", millis(report.run().simulated()) / 1_000);
    json.put("wallSeconds", hundredths(wallSeconds));
    json.put("cpuSeconds", hundredths(cpuSeconds));
    json.put("events", report.run().events());
    json.put("traceHash", report.run().traceHash());
    json.put("violations", report.violations().stream().map(RunJson::violation).toList());
    putMembers(json, report.members());
    putBlocks(json, report.blocks());
    report.uplink().ifPresent(use -> json.put("uplink", uplink(use, report.settings())));
    putCounts(json, report);
    json.put("command", report.settings().command());
    return json;
  }

  /** Returns the JSON fields of a script in output order. */
  static Map<String, @Nullable Object> of(InteractiveNetwork network, Run run, double wallSeconds) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("script", network.script().toString());
    json.put("simulatedSeconds", run.simulated().toMillis() / 1_000.0);
    json.put("wallSeconds", hundredths(wallSeconds));
    json.put("events", run.events());
    json.put("traceHash", run.traceHash());
    json.put("heights", network.heights());
    return json;
  }

  private static Map<String, Object> violation(Violation violation) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("rule", violation.rule());
    json.put("detail", violation.detail());
    json.put("atMillis", millis(violation.at()));
    return json;
  }

  private static void putMembers(
      Map<String, @Nullable Object> json, ScenarioReport.Members members) {
    json.put("membershipMillis", members.hasFormed() ? millis(members.formed()) : null);
    json.put("healedMillis", millis(members.healed()));
    json.put("falseDeaths", members.falseDeaths());
  }

  private static void putBlocks(Map<String, @Nullable Object> json, ScenarioReport.Blocks blocks) {
    boolean any = !blocks.latencies().isEmpty();
    boolean anyEverywhere = blocks.propagations().stream().anyMatch(Propagation::isComplete);
    json.put("deliveries", blocks.latencies().size());
    json.put(
        "expectedDeliveries", blocks.propagations().stream().mapToLong(Propagation::others).sum());
    json.put("latencyMillis", percentiles(blocks.latency(), any));
    json.put("lastNodeMillis", percentiles(blocks.lastNode(), anyEverywhere));
    json.put("copiesPerBlock", hundredths(blocks.copiesPerBlock()));
  }

  private static Map<String, @Nullable Object> uplink(
      ScenarioReport.UplinkUse use, ScenarioSettings settings) {
    boolean any = use.lastNode().max().isPositive();
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("megabitsPerSecond", settings.links().uplinkKilobits() / 1_000.0);
    json.put("copyMillis", millis(use.copyTime()));
    json.put("lastNodeMedianT", any ? hundredths(use.inT(use.lastNode().p50())) : null);
    json.put("lastNodeMaxT", any ? hundredths(use.inT(use.lastNode().max())) : null);
    json.put("copiesPerNode", hundredths(use.copiesPerNode()));
    json.put("copiesOfBusiestNode", hundredths(use.copiesOfBusiestNode()));
    json.put(
        "carriedPercent", settings.blocks().isStream() ? hundredths(100 * use.carried()) : null);
    return json;
  }

  private static Map<String, @Nullable Double> percentiles(LatencySummary times, boolean any) {
    Map<String, @Nullable Double> json = new LinkedHashMap<>();
    json.put("p50", any ? millis(times.p50()) : null);
    json.put("p90", any ? millis(times.p90()) : null);
    json.put("p99", any ? millis(times.p99()) : null);
    json.put("max", any ? millis(times.max()) : null);
    return json;
  }

  private static void putCounts(Map<String, @Nullable Object> json, ScenarioReport report) {
    ScenarioReport.Counts counts = report.counts();
    json.put("bytesSent", counts.bytesSent());
    json.put("peersPerNode", hundredths(counts.peersPerNode()));
    json.put("messagesLost", counts.messagesLost());
    json.put("schedule", report.schedule().faults().stream().map(Fault::toString).toList());
    json.put("faultsInjected", faults(report.settings().faults().kinds(), counts.faultsInjected()));
    json.put("rejections", byName(counts.rejections()));
  }

  /**
   * Returns how many times each requested kind of fault had an effect. Kinds that never had an
   * effect are included.
   */
  static Map<String, Long> faults(Collection<FaultKind> asked, Map<FaultKind, Long> injected) {
    Map<String, Long> json = new LinkedHashMap<>();
    asked.stream().sorted().forEach(kind -> json.put(kind.name(), injected.getOrDefault(kind, 0L)));
    return json;
  }

  private static double millis(Duration time) {
    return Math.round(time.toNanos() / NANOS_PER_MILLI * 1e3) / 1e3;
  }
}
