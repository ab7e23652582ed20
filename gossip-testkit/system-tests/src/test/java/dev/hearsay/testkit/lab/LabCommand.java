// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A lab command with default options for a short run, which each test can override. */
public final class LabCommand {
  private final List<String> words;

  /**
   * Creates a command.
   *
   * @param line the command and its default options, in the form {@code --option=value}
   */
  public LabCommand(String line) {
    words = List.of(line.split(" "));
  }

  /** The arguments for Hearsay. An option given as {@code --option value} replaces its default. */
  public List<String> with(String... options) {
    List<String> all = new ArrayList<>(words);
    all.removeIf(word -> List.of(options).contains(word.split("=", 2)[0]));
    all.addAll(List.of(options));
    return all;
  }

  public CommandResult run(String... options) {
    return Cli.run(with(options));
  }

  /** Runs the command, which must succeed, and returns its JSON result. */
  public Map<String, Object> result(String... options) throws IOException {
    List<String> all = with(options);
    all.add("--json=-");
    return JSON.std.mapFrom(Cli.run(all).expectSuccess());
  }

  /** Runs the command, which must exit with 2 before it starts, and returns its one-line error. */
  public String usageError(String... options) {
    CommandResult result = run(options);
    assertThat(result.out()).isEmpty();
    return error(2, result);
  }

  /** Returns the one-line error of a command that must have exited with the given code. */
  public static String error(int exitCode, CommandResult result) {
    assertThat(result.exitCode()).as(result.text()).isEqualTo(exitCode);
    assertThat(result.err()).startsWith("hearsay: ").hasLineCount(1);
    return result.err();
  }
}
