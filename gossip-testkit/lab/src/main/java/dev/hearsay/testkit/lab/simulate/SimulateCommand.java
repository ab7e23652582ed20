// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.ProcessUsage;
import dev.hearsay.testkit.lab.simulate.plot.PushedDeliveries;
import dev.hearsay.testkit.lab.simulate.plot.RunPlot;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.Scenario;
import dev.hearsay.testkit.scenario.ScenarioReport;
import dev.hearsay.testkit.scenario.ScenarioReport.Run;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioTooShortException;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code hearsay simulate} command, which simulates a network with faults in virtual time. */
@Command(
    name = "simulate",
    description =
        "Simulates a network of production nodes in virtual time, with random faults. Exits with 0"
            + " if no invariant was violated.")
public final class SimulateCommand extends BaseCommand {
  private static final double NANOS = 1e9;

  private final LabHost host;
  @Mixin private SimulateOptions options;

  /** Creates the command. */
  public SimulateCommand(LabHost host) {
    this.host = host;
    this.options = new SimulateOptions(host);
  }

  @Override
  public Integer call() throws InterruptedException {
    UsageCheck.run(commandLine(), options::check);
    options.json().check();
    options.plot().check();
    Runnable unmute = host.muteLog();
    try {
      return run() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    } catch (ScenarioTooShortException e) {
      throw new SetupException("--duration is too short: " + e.getMessage());
    } finally {
      unmute.run();
    }
  }

  /** If the live map is enabled, this method blocks until the thread is interrupted. */
  private boolean run() throws InterruptedException {
    PrintWriter text = OutputTarget.report(commandLine(), options.json(), options.plot());
    RunOutput output = new RunOutput(text, stdout());
    if (options.script().isPresent()) {
      return runScript(options.script().get(), output);
    }
    return switch (options.seeds()) {
      case SeedSelection.One _ -> runSeed(output);
      case SeedSelection.Range range -> new SeedSweep(options, range, output).run();
    };
  }

  /** Simulates one seed, prints a full report, and returns whether all invariants held. */
  private boolean runSeed(RunOutput output) throws InterruptedException {
    ScenarioSettings settings = options.scenario();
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
    output.print(ReportText.lines(report, scenario.falsePositives(), wallSeconds));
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

  private boolean runScript(Script script, RunOutput output) throws InterruptedException {
    try {
      replay(script, output);
      return true;
    } catch (IllegalArgumentException e) {
      throw new SetupException("--script: " + e.getMessage());
    }
  }

  /**
   * Replays the actions that a user performed on the {@code hearsay.html} page.
   *
   * @throws IllegalArgumentException with a one-line message if a step cannot be performed
   */
  private void replay(Script script, RunOutput output) throws InterruptedException {
    Duration duration = options.duration();
    InteractiveNetwork network = new InteractiveNetwork(script, new ProtobufCodec());
    RunTimeline timeline = new RunTimeline(network.simulation());
    if (options.web != null) {
      timeline.listen();
    }
    long begin = System.nanoTime();
    network.start();
    network.run(duration);
    double wallSeconds = (System.nanoTime() - begin) / NANOS;
    Run run = new Run(duration, network.simulation().events(), network.simulation().traceHash());
    output.print(ReportText.lines(network, run, wallSeconds));
    if (options.map) {
      output.print(MembershipMatrix.lines(network.membershipSnapshot()));
    }
    options.json().writeJson(RunJson.of(network, run, wallSeconds), output.out());
    if (options.web != null) {
      timeline.serve(options.web, script.seed(), duration, timeline.observations(), output.text());
    }
  }
}
