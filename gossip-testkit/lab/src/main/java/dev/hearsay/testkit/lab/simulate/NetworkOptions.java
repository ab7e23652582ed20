// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.StrategyOption;
import dev.hearsay.testkit.scenario.ScenarioSettings.Nodes;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for a simulation's nodes. */
final class NetworkOptions {
  private static final int MAX_NODES = 2_000;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "total number of nodes in all organizations (default: ${DEFAULT-VALUE})")
  private int nodes = 100;

  @Option(
      names = "--orgs",
      paramLabel = "N",
      description = "number of organizations (default: ${DEFAULT-VALUE})")
  private int orgs = 2;

  @Option(
      names = "--invisible",
      paramLabel = "N",
      description =
          "number of nodes in each organization that have no external endpoint and are hidden from"
              + " other organizations (default: ${DEFAULT-VALUE})")
  private int invisible;

  @Option(
      names = "--insiders",
      paramLabel = "N",
      description =
          "number of nodes in the first organization that also join a second channel (default:"
              + " ${DEFAULT-VALUE})")
  private int insiders;

  @Option(
      names = "--late",
      paramLabel = "N",
      description =
          "number of nodes in each organization that start after the last block and must catch up"
              + " (default: ${DEFAULT-VALUE})")
  private int late;

  @Mixin private StrategyOption strategy;

  @Option(
      names = "--faster",
      paramLabel = "N",
      description =
          "divides all protocol intervals that are not set explicitly by this factor, 1 to 10"
              + " (default: ${DEFAULT-VALUE})")
  private int faster = 1;

  @Option(
      names = "--tight",
      description = "uses limits low enough for a small network to reach them")
  private boolean tight;

  @Mixin private HeartbeatOptions heartbeats = new HeartbeatOptions();

  NetworkOptions(LabHost host) {
    this.strategy = new StrategyOption(host);
  }

  /**
   * Checks that the network is not too large to simulate.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   */
  void checkLimits() {
    UsageCheck.require(nodes <= MAX_NODES, "--nodes " + nodes + " is more than " + MAX_NODES);
  }

  Size size() {
    UsageCheck.require(
        orgs >= 1 && nodes >= 2L * orgs,
        "--nodes %s --orgs %s: each organization needs at least two nodes".formatted(nodes, orgs));
    UsageCheck.requireRange("--invisible", invisible, 0, nodes / orgs - 1);
    UsageCheck.requireRange("--insiders", insiders, 0, nodes / orgs);
    UsageCheck.requireRange("--late", late, 0, nodes / orgs - 1);
    return new Size(nodes, orgs, invisible, insiders, late);
  }

  Nodes nodes() {
    UsageCheck.requireRange("--faster", faster, 1, 10);
    return new Nodes(strategy.provider(), faster, tight, heartbeats.heartbeats(faster));
  }
}
