// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.platform.Threads;
import java.io.BufferedReader;
import java.io.Console;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** The terminal of this process, if there is one. */
final class Terminal {
  private Terminal() {}

  /** Returns whether standard input and output are connected to a terminal. */
  static boolean isPresent() {
    return console().filter(Console::isTerminal).isPresent();
  }

  /** Returns the console. Without a terminal, some JDK versions return null and others do not. */
  @SuppressWarnings("SystemConsoleNull")
  private static Optional<Console> console() {
    return Optional.ofNullable(System.console());
  }

  /**
   * Creates a table for the terminal that a file descriptor refers to.
   *
   * @param out a writer for that file descriptor
   */
  static Display table(PrintWriter out, int fileDescriptor) {
    return new TerminalTable(
        out, () -> WindowSize.of(fileDescriptor).orElse(WindowSize.DEFAULT), Symbols.in(charset()));
  }

  private static Charset charset() {
    return console().map(Console::charset).orElse(StandardCharsets.US_ASCII);
  }

  /**
   * Starts a daemon thread that passes each command that the user types to {@code commands}. At the
   * end of the input, the thread passes {@link PromptCommand.Quit}.
   */
  static void readLines(Prompt prompt, Consumer<PromptCommand> commands) {
    Threads.start("prompt", () -> read(prompt, commands));
  }

  private static void read(Prompt prompt, Consumer<PromptCommand> commands) {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, charset()));
    lines.lines().map(prompt::parse).forEach(commands);
    commands.accept(new PromptCommand.Quit());
  }
}
