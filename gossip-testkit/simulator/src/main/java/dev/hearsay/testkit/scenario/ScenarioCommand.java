// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.scenario.ScenarioSettings.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the {@code hearsay simulate} command line for a scenario, with all relevant options. */
final class ScenarioCommand {

  private static final int DEFAULT_NODES = 100;

  private ScenarioCommand() {}

  static String of(ScenarioSettings settings) {
    ScenarioSettings defaults = ScenarioSettings.of(settings.seed(), DEFAULT_NODES);
    List<String> parts = new ArrayList<>();
    parts.add("hearsay simulate");
    parts.add("--nodes " + settings.size().nodes());
    parts.add("--orgs " + settings.size().orgs());
    parts.add("--duration " + text(settings.duration()));
    parts.add("--seed " + settings.seed());
    if (settings.commits()) {
      parts.add("--commit");
    }
    parts.add("--faults " + faults(settings.faults(), settings.commits()));
    if (settings.faults().count() > 0) {
      add(parts, "--fault-count", settings.faults().count(), Faults.DEFAULT_COUNT);
      if (settings.faults().steady()) {
        parts.add("--steady-faults");
      }
    }
    parts.add(
        "--latency %s..%s"
            .formatted(
                text(settings.links().shortestLatency()), text(settings.links().longestLatency())));
    add(parts, "--loss", percent(settings.links().lossPerMille()), percent(0));
    add(parts, "--uplink", settings.links().uplinkMegabits(), "0");
    add(parts, "--blocks", settings.blocks().count(), defaults.blocks().count());
    add(parts, "--block-size", settings.blocks().bytes(), defaults.blocks().bytes());
    if (settings.blocks().isCompressible()) {
      parts.add("--transactions");
    }
    add(parts, "--small-blocks", settings.blocks().smallPercent() + "%", "0%");
    add(parts, "--load", settings.blocks().loadPercent() + "%", "0%");
    add(parts, "--publishers", settings.blocks().publishers(), defaults.blocks().publishers());
    add(parts, "--warmup-blocks", settings.blocks().warmup(), defaults.blocks().warmup());
    add(parts, "--invisible", settings.size().invisible(), 0);
    add(parts, "--insiders", settings.size().insiders(), 0);
    add(parts, "--late", settings.size().late(), 0);
    add(parts, "--strategy", settings.nodes().strategy(), defaults.nodes().strategy());
    add(parts, "--faster", settings.nodes().faster(), 1);
    if (settings.nodes().tight()) {
      parts.add("--tight");
    }
    Heartbeats heartbeats = settings.nodes().heartbeats();
    if (!heartbeats.equals(Heartbeats.faster(settings.nodes().faster()))) {
      parts.add("--alive-time-interval " + text(heartbeats.aliveTimeInterval()));
      parts.add("--alive-expiration-timeout " + text(heartbeats.aliveExpirationTimeout()));
    }
    return String.join(" ", parts);
  }

  private static String text(Duration time) {
    if (time.equals(Duration.ofSeconds(time.toSeconds()))) {
      return time.toSeconds() + "s";
    }
    return time.equals(Duration.ofMillis(time.toMillis()))
        ? time.toMillis() + "ms"
        : time.toNanos() + "ns";
  }

  private static String percent(int perMille) {
    return perMille / 10 + (perMille % 10 == 0 ? "" : "." + perMille % 10) + "%";
  }

  private static String faults(Faults faults, boolean commits) {
    if (faults.count() == 0) {
      return "none";
    }
    return faults.kinds().containsAll(ScenarioSettings.faultKinds(commits))
        ? "all"
        : faults.kinds().stream().map(FaultKind::name).collect(Collectors.joining(","));
  }

  private static void add(List<String> parts, String option, Object value, Object defaultValue) {
    if (!value.equals(defaultValue)) {
      parts.add(option + " " + value);
    }
  }
}
