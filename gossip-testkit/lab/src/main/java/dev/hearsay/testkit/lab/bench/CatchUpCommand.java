// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The {@code hearsay bench catch-up} command, which measures how fast a new node fetches old
 * blocks.
 */
@Command(
    name = "catch-up",
    description =
        "Measures how long a new node takes to catch up with nodes that have the blocks only in"
            + " their ledgers. Exits with 0 if the new node's ledger is complete in every run.",
    mixinStandardHelpOptions = true)
public final class CatchUpCommand implements Callable<Integer> {

  private final LabHost host;
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CatchUpOptions options = new CatchUpOptions();

  /** Creates the command. */
  public CatchUpCommand(LabHost host) {
    this.host = host;
  }

  @Override
  public Integer call() {
    UsageCheck.run(spec.commandLine(), options::check);
    return Benchmark.run(host, spec.commandLine(), options.json(), this::measure);
  }

  private Benchmark.Result measure(Consumer<String> progress)
      throws InterruptedException, NotFormedException {
    progress.accept("creating " + Quantity.of(options.blocks, "block"));
    try (CatchUpRun run = new CatchUpRun(host, options, progress)) {
      return run.run();
    }
  }
}
