// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** Runs Hearsay commands. */
public final class Cli {
  private Cli() {}

  /** Runs a command in this JVM. */
  public static CommandResult run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
    return new CommandResult(exitCode, out.toString(), err.toString());
  }

  /** Runs a command in this JVM. */
  public static CommandResult run(List<String> args) {
    return run(args.toArray(String[]::new));
  }

  /** A command in a JVM of its own, which is not started yet. */
  public static ChildProcess process(String... args) {
    return ChildProcess.jvm(Main.class).arguments(args);
  }
}
