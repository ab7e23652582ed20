// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.Termination;
import dev.hearsay.testkit.lab.network.LabHost;
import dev.hearsay.testkit.lab.network.LocalNetwork;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** A measurement that a command runs once. Ctrl-C interrupts the measurement. */
interface Benchmark {

  /** The outcome of a measurement. Scripts depend on the names of the JSON fields. */
  interface Result {

    boolean goalMet();

    String summary();

    /** Returns the JSON fields in output order. */
    Map<String, @Nullable Object> toJson();
  }

  /**
   * Measures, and then releases all resources.
   *
   * @param progress receives status lines
   */
  Result measure(Consumer<String> progress) throws InterruptedException, NotFormedException;

  /** Creates a network with the default transport and crypto adapter, without starting it. */
  static LocalNetwork defaultNetwork(LabHost host, NetworkPlan plan) {
    return new LocalNetwork(plan, host.wiring(LabHost.GRPC, LabHost.BC), slot -> List.of(), null);
  }

  /** Runs a benchmark, reports its progress and result, and returns the exit code. */
  static int run(LabHost host, CommandLine command, OutputTarget json, Benchmark benchmark) {
    json.check();
    Thread runner = Thread.currentThread();
    try (Termination termination = Termination.listen(runner::interrupt, host::flushLog)) {
      return termination.exitWith(report(command, json, benchmark));
    }
  }

  private static int report(CommandLine command, OutputTarget json, Benchmark benchmark) {
    PrintWriter out = OutputTarget.report(command, json);
    try {
      Result result = benchmark.measure(line -> print(out, line));
      print(out, result.summary());
      json.writeJson(result.toJson(), command.getOut());
      return result.goalMet() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    } catch (NotFormedException e) {
      print(out, String.valueOf(e.getMessage()));
      return ExitCodes.FAILURE;
    } catch (InterruptedException stopped) {
      return ExitCodes.FAILURE;
    }
  }

  private static void print(PrintWriter out, String line) {
    out.println(line);
    out.flush();
  }
}
