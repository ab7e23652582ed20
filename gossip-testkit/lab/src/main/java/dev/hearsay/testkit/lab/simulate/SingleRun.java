// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;

import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.testkit.lab.network.ProcessUsage;
import dev.hearsay.testkit.lab.simulate.plot.PushedDeliveries;
import dev.hearsay.testkit.lab.simulate.plot.RunPlot;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.wire.ProtobufCodec;

/** Simulates one seed and prints a full report. */
final class SingleRun {
  private static final double NANOS = 1e9;

  private final SimulateOptions options;
  private final ScenarioSettings settings;
  private final RunOutput output;

  /** Prepares a run. */
  SingleRun(SimulateOptions options, RunOutput output) {
    this.options = options;
    this.settings = options.scenario();
    this.output = output;
  }

  /**
   * Runs the simulation and returns whether all invariants held. If the live map is enabled, this
   * method blocks until the thread is interrupted.
   */
  boolean run() throws InterruptedException {
    output.print(SettingsText.lines(settings, "seed " + settings.seed()));
    long begin = System.nanoTime();
    long cpuBegin = ProcessUsage.cpuNanos();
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
    double cpuSeconds = (ProcessUsage.cpuNanos() - cpuBegin) / NANOS;
    if (settings.commits()) {
      output.print(ReportFormat.counts("commits", byName(scenario.commitCounts())));
    }
    output.print(ReportText.lines(report, wallSeconds));
    if (options.map) {
      output.print(MembershipMatrix.lines(scenario.membershipSnapshot()));
    }
    try {
      options.plot().write(() -> RunPlot.of(report, pushed), output.out());
    } finally {
      options.json().writeJson(RunJson.of(report, wallSeconds, cpuSeconds), output.out());
    }
    if (options.web != null) {
      timeline.serve(
          options.web,
          settings.seed(),
          report.run().simulated(),
          timeline.withFaults(report),
          output.text());
    }
    return report.violations().isEmpty();
  }
}
