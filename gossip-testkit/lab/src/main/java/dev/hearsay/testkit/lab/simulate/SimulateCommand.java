// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.scenario.ScenarioTooShortException;
import dev.hearsay.testkit.scenario.Script;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code hearsay simulate} command, which simulates a network with faults in virtual time. */
@Command(
    name = "simulate",
    description =
        "Simulates a network of production nodes in virtual time, with random faults. Exits with 0"
            + " if no invariant was violated.")
public final class SimulateCommand extends BaseCommand {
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
      return run() ? ExitCodes.GOAL_MET : ExitCodes.GOAL_MISSED;
    } catch (ScenarioTooShortException e) {
      throw new SetupException("--duration is too short: " + e.getMessage());
    } finally {
      unmute.run();
    }
  }

  private boolean run() throws InterruptedException {

    PrintWriter text = OutputTarget.report(commandLine(), options.json(), options.plot());
    RunOutput output = new RunOutput(text, stdout());
    if (options.script().isPresent()) {
      return runScript(options.script().get(), output);
    }
    return switch (options.seeds()) {
      case SeedSelection.One ignored -> new SingleRun(options, output).run();
      case SeedSelection.Range range -> new SeedSweep(options, range, output).run();
    };
  }

  private boolean runScript(Script script, RunOutput output) throws InterruptedException {
    try {
      new ScriptRun(options, script, output).run();
      return true;
    } catch (IllegalArgumentException e) {
      throw new SetupException("--script: " + e.getMessage());
    }
  }
}
