// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.load.JsonValues.hundredths;

import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.ScenarioReport.Run;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replays the actions that a user performed on the {@code hearsay.html} page. */
final class ScriptRun {
  private static final double NANOS = 1e9;

  private final SimulateOptions options;
  private final Script script;
  private final RunOutput output;

  /** Prepares a run. */
  ScriptRun(SimulateOptions options, Script script, RunOutput output) {
    this.options = options;
    this.script = script;
    this.output = output;
  }

  /**
   * Runs the script. If the live map is enabled, this method blocks until the thread is
   * interrupted.
   *
   * @throws IllegalArgumentException with a one-line message if a step cannot be performed
   */
  void run() throws InterruptedException {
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
    output.print(lines(network, run, wallSeconds));
    if (options.map) {
      output.print(MembershipMatrix.lines(network.membershipSnapshot()));
    }
    options.json().writeJson(json(network, run, wallSeconds), output.out());
    if (options.web != null) {
      timeline.serve(options.web, script.seed(), duration, timeline.observations(), output.text());
    }
  }

  private static List<String> lines(InteractiveNetwork network, Run run, double wallSeconds) {
    List<String> lines = new ArrayList<>();
    lines.add("steps, by time since the start");
    for (Script.Step step : network.script().steps()) {
      lines.add(
          ReportFormat.line(ReportFormat.time(step.at()), step.action() + " " + step.value()));
    }
    lines.add("ledger heights");
    network.heights().forEach((node, height) -> lines.add(ReportFormat.line(node, "" + height)));
    lines.add(ReportText.end(run, wallSeconds));
    return lines;
  }

  private static Map<String, @Nullable Object> json(
      InteractiveNetwork network, Run run, double wallSeconds) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("script", network.script().toString());
    json.put("simulatedSeconds", run.simulated().toMillis() / 1_000.0);
    json.put("wallSeconds", hundredths(wallSeconds));
    json.put("events", run.events());
    json.put("traceHash", run.traceHash());
    json.put("heights", network.heights());
    return json;
  }
}
