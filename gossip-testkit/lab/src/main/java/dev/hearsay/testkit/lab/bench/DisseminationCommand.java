// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The {@code hearsay bench dissemination} command, which measures the speed and cost of block
 * dissemination.
 */
@Command(
    name = "dissemination",
    description =
        "Starts a network of production nodes in one process, publishes blocks at a steady rate,"
            + " and measures latency and resource usage. Exits with 0 if every node received every"
            + " block exactly once.",
    mixinStandardHelpOptions = true)
public final class DisseminationCommand implements Callable<Integer> {

  private final LabHost host;
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private DisseminationOptions options;

  /** Creates the command. */
  public DisseminationCommand(LabHost host) {
    this.host = host;
    this.options = new DisseminationOptions(host);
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
    print(out, "generating keys for " + Quantity.of(options.nodes, "node"));
    try (LocalNetwork network = options.network.open(options.plan(), slot -> List.of(), null)) {
      DisseminationResult result =
          new DisseminationRun(host, options, network, line -> print(out, line)).run();
      print(out, result.summary());
      options.json().writeJson(result.toJson(), spec.commandLine().getOut());
      return result.goalMet() ? ExitCodes.GOAL_MET : ExitCodes.GOAL_MISSED;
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
