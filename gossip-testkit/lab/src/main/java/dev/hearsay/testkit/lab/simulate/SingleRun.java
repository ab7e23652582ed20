// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import com.sun.management.OperatingSystemMXBean;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.testkit.lab.simulate.plot.PushedDeliveries;
import dev.hearsay.testkit.lab.simulate.plot.RunPlot;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Simulates one seed and prints a full report. */
final class SingleRun {
  private static final double NANOS = 1e9;

  private final SimulateOptions options;
  private final ScenarioSettings settings;
  private final PrintWriter text;
  private final PrintWriter out;

  /**
   * Prepares a run.
   *
   * @param text receives the human-readable report
   * @param out receives machine-readable results that are directed to standard output
   */
  SingleRun(SimulateOptions options, PrintWriter text, PrintWriter out) {
    this.options = options;
    this.settings = options.scenario();
    this.text = text;
    this.out = out;
  }

  /**
   * Runs the simulation and returns whether all invariants held. If the live map is enabled, this
   * method blocks until the thread is interrupted.
   */
  boolean run() throws InterruptedException {
    print(SettingsText.lines(settings));
    long begin = System.nanoTime();
    long cpuBegin = cpuNanos();
    Scenario scenario = new Scenario(settings, new ProtobufCodec());
    RunTimeline timeline = new RunTimeline(scenario.simulation());
    if (options.web != null) {
      timeline.listen();
    }
    PushedDeliveries pushed = new PushedDeliveries(scenario.simulation());
    if (!(options.plot() instanceof OutputTarget.Nowhere)) {
      scenario.simulation().listen(pushed);
    }
    ScenarioReport report = scenario.run();
    double wallSeconds = (System.nanoTime() - begin) / NANOS;
    double cpuSeconds = (cpuNanos() - cpuBegin) / NANOS;
    if (settings.commits()) {
      print(ReportFormat.counts("commits", RunJson.byName(scenario.commitCounts())));
    }
    print(ReportText.lines(report, wallSeconds));
    if (options.map) {
      print(MembershipMatrix.lines(scenario.membershipSnapshot()));
    }
    try {
      options.plot().write(() -> RunPlot.of(report, pushed), out);
    } finally {
      options.json().writeJson(RunJson.of(report, wallSeconds, cpuSeconds), out);
    }
    if (options.web != null) {
      timeline.serve(
          options.web,
          settings.seed(),
          report.run().simulated(),
          timeline.withFaults(report),
          text);
    }
    return report.violations().isEmpty();
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  private void print(List<String> lines) {
    lines.forEach(text::println);
    text.flush();
  }
}
