// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.support;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of all commands. It adds the {@code --help} and {@code --version} options. */
@Command(mixinStandardHelpOptions = true)
public abstract class BaseCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Returns the parsed command line. */
  protected final CommandLine commandLine() {
    return spec.commandLine();
  }

  /** Returns the writer for standard output. */
  protected final PrintWriter stdout() {
    return commandLine().getOut();
  }

  /** Returns the writer for standard error. */
  protected final PrintWriter stderr() {
    return commandLine().getErr();
  }

  /** Creates the exception that reports an invalid command line with a one-line message. */
  protected final ParameterException usageError(String message) {
    return new ParameterException(commandLine(), message);
  }
}
