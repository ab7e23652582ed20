// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.cli.support.OneLineErrors;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs the {@code simulate} command with default options, which each test can override. */
final class SimulateCli {
  private final List<String> defaults;

  /** Takes the default options, in the form {@code --option=value} and separated by spaces. */
  SimulateCli(String defaults) {
    this.defaults = List.of(defaults.split(" "));
  }

  /** Runs the command in a child process. */
  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  /** Runs the command without default options. */
  static CommandResult execute(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(args);
    return new CommandResult(exitCode, out.toString(), err.toString());
  }

  private static CommandLine commandLine() {
    OneLineErrors errors = new OneLineErrors(_ -> false, _ -> false);
    return new CommandLine(SimulateCommand.class, new CommandFactory(new SimulatorHost()))
        .setExecutionStrategy(errors)
        .setParameterExceptionHandler(errors)
        .setExecutionExceptionHandler(errors);
  }

  /** Returns the arguments. An option given as {@code --option value} replaces its default. */
  String[] with(String... options) {
    return Stream.concat(
            defaults.stream().filter(word -> !List.of(options).contains(word.split("=", 2)[0])),
            Stream.of(options))
        .toArray(String[]::new);
  }

  CommandResult run(String... options) {
    return execute(with(options));
  }
}
