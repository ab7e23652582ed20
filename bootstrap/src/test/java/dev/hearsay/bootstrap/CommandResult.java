// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** The exit code and the output of a command. */
public record CommandResult(int exitCode, String out, String err) {

  /** Runs a Hearsay command in this JVM. */
  public static CommandResult of(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
    return new CommandResult(exitCode, out.toString(), err.toString());
  }

  /** Runs a Hearsay command in this JVM. */
  public static CommandResult of(List<String> args) {
    return of(args.toArray(String[]::new));
  }

  /** Returns standard output; throws if the command failed. */
  public String expectSuccess() {
    if (exitCode != 0) {
      throw new AssertionError("exit code " + exitCode + ": " + text());
    }
    return out;
  }

  /** Standard output, followed by standard error. */
  public String text() {
    return out + err;
  }
}
