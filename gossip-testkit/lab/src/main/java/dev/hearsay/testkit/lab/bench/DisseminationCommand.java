// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code hearsay bench dissemination} command, which measures the speed and cost of block
 * dissemination.
 */
@Command(
    name = "dissemination",
    description =
        "Starts a network of production nodes in one process, publishes blocks at a steady rate,"
            + " and measures latency and resource usage. Exits with 0 if every node received every"
            + " block exactly once.")
public final class DisseminationCommand extends BaseCommand {

  private final LabHost host;
  @Mixin private DisseminationOptions options;

  /** Creates the command. */
  public DisseminationCommand(LabHost host) {
    this.host = host;
    this.options = new DisseminationOptions(host);
  }

  @Override
  public Integer call() {
    UsageCheck.run(commandLine(), options::check);
    return Benchmark.run(host, commandLine(), options.json(), this::measure);
  }

  private Benchmark.Result measure(Consumer<String> progress)
      throws InterruptedException, NotFormedException {
    progress.accept("generating keys for " + Quantity.of(options.nodes, "node"));
    try (LocalNetwork network = options.network.open(options.plan(), slot -> List.of(), null)) {
      return new DisseminationRun(host, options, network, progress).run();
    }
  }
}
