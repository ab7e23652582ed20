// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import static dev.hearsay.testkit.lab.simulate.ReportFormat.bytes;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.count;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.number;
import static dev.hearsay.testkit.lab.simulate.ReportFormat.time;

import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.Heartbeats;
import dev.hearsay.testkit.scenario.ScenarioSettings;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The settings of a simulation as text. */
final class SettingsText {
  private static final double TENTHS = 10.0;

  private SettingsText() {}

  /** Describes a scenario. {@code seeds} is the text for its seed or range of seeds. */
  static List<String> lines(ScenarioSettings scenario, String seeds) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s of %s, %s, %s"
            .formatted(
                count(scenario.size().nodes(), "node"),
                count(scenario.size().orgs(), "organization"),
                (scenario.links().areLimited() ? "at least " : "") + time(scenario.duration()),
                seeds));
    lines.add("  links   " + links(scenario.links()));
    lines.add(
        "  blocks  %s of %s, pushed by %s"
            .formatted(
                count(scenario.blocks().count()),
                bytes(scenario.blocks().bytes()),
                scenario.nodes().strategy()));
    lines.add("  faults  " + faults(scenario.faults(), scenario.commits()));
    extras(scenario).forEach(line -> lines.add("  also    " + line));
    return lines;
  }

  private static String links(Links links) {
    String loss = links.areLossy() ? ", loss " + number(links.lossPerMille() / TENTHS) + "%" : "";
    return "latency "
        + time(links.shortestLatency())
        + " to "
        + time(links.longestLatency())
        + loss
        + (links.areLimited() ? ", uplink " + links.uplinkMegabits() + " Mbit/s" : "");
  }

  private static String faults(Faults faults, boolean commits) {
    if (faults.count() == 0) {
      return "none";
    }
    String kinds =
        faults.kinds().containsAll(ScenarioSettings.faultKinds(commits))
            ? "any kind"
            : faults.kinds().stream().map(FaultKind::name).collect(Collectors.joining(", "));
    return faults.count() + " of " + kinds + (faults.steady() ? ", all the time" : "");
  }

  private static List<String> extras(ScenarioSettings scenario) {
    Size size = scenario.size();
    Nodes nodes = scenario.nodes();
    List<String> extras = new ArrayList<>();
    if (scenario.commits()) {
      extras.add("commits, with configuration updates in the chain");
    }
    if (scenario.blocks().isStream()) {
      extras.add("a stream at " + scenario.blocks().loadPercent() + "% of the uplink");
    }
    if (scenario.blocks().isCompressible()) {
      extras.add("compressible transactions");
    }
    if (scenario.blocks().smallPercent() > 0) {
      extras.add(scenario.blocks().smallPercent() + "% small blocks");
    }
    if (scenario.blocks().publishers() > 1) {
      extras.add(scenario.blocks().publishers() + " publishers in each organization");
    }
    if (scenario.blocks().warmup() > 0) {
      extras.add("the first " + count(scenario.blocks().warmup(), "block") + " as warm-up");
    }
    if (size.invisible() > 0) {
      extras.add(count(size.invisible(), "hidden node") + " in each organization");
    }
    if (size.insiders() > 0) {
      extras.add("a second channel with " + count(size.insiders(), "node"));
    }
    if (size.late() > 0) {
      extras.add(count(size.late(), "late node") + " in each organization");
    }
    if (nodes.faster() > 1) {
      extras.add("all intervals divided by " + nodes.faster());
    }
    if (nodes.tight()) {
      extras.add("small limits");
    }
    Heartbeats heartbeats = nodes.heartbeats();
    if (!heartbeats.equals(Heartbeats.faster(nodes.faster()))) {
      extras.add(
          "a heartbeat every %s, dead after %s without one"
              .formatted(
                  time(heartbeats.aliveTimeInterval()), time(heartbeats.aliveExpirationTimeout())));
    }
    return extras;
  }
}
