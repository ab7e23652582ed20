// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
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
    options.json().check();
    Thread runner = Thread.currentThread();
    try (Termination termination = Termination.listen(runner::interrupt, host::flushLog)) {
      return termination.exitWith(run());
    }
  }

  private int run() {
    PrintWriter out = OutputTarget.report(spec.commandLine(), options.json());
    print(out, "creating " + Quantity.of(options.blocks, "block"));
    try (CatchUpRun run = new CatchUpRun(host, options, line -> print(out, line))) {
      CatchUpRun.Result result = run.run();
      print(out, result.summary());
      options.json().writeJson(result.toJson(), spec.commandLine().getOut());
      return ExitCodes.GOAL_MET;
    } catch (NotFormedException e) {
      print(out, String.valueOf(e.getMessage()));
      return ExitCodes.GOAL_MISSED;
    } catch (InterruptedException stopped) {
      return ExitCodes.GOAL_MISSED;
    }
  }

  private static void print(PrintWriter out, String line) {
    out.println(line);
    out.flush();
  }
}
