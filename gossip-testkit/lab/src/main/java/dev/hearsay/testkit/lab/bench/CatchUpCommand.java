// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code hearsay bench catch-up} command, which measures how fast a new node fetches old
 * blocks.
 */
@Command(
    name = "catch-up",
    description =
        "Measures how long a new node takes to catch up with nodes that have the blocks only in"
            + " their ledgers. Exits with 0 if the new node's ledger is complete in every run.")
public final class CatchUpCommand extends BaseCommand {

  private final LabHost host;
  @Mixin private CatchUpOptions options = new CatchUpOptions();

  /** Creates the command. */
  public CatchUpCommand(LabHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    UsageCheck.run(commandLine(), options::check);
    return Benchmark.run(host, commandLine(), options.json(), this::measure);
  }

  private Benchmark.Result measure(Consumer<String> progress)
      throws InterruptedException, NotFormedException {
    progress.accept("creating " + Quantity.of(options.blocks, "block"));
    NetworkPlan plan = NetworkPlan.uniform(1, options.peers + 1, NodeSettings.defaults());
    try (LocalNetwork network = Benchmark.defaultNetwork(host, plan.withBlockLogs())) {
      return new CatchUpRun(options, network, progress).run();
    }
  }
}
