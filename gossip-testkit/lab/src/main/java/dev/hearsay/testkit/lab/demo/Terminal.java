// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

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

  /** Whether standard input and output are a terminal. */
  static boolean isPresent() {
    return console().filter(Terminal::isTerminal).isPresent();
  }

  /** Before Java 22, which has added the method, there is only a console if it is a terminal. */
  private static boolean isTerminal(Console console) {
    try {
      return (boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException olderJava) {
      return true;
    }
  }

  /** Null without a terminal in some versions of the JDK, and not null in others. */
  @SuppressWarnings("SystemConsoleNull")
  private static Optional<Console> console() {
    return Optional.ofNullable(System.console());
  }

  /**
   * Creates a table for the terminal behind an open file.
   *
   * @param out writes to that file
   */
  static Display table(PrintWriter out, int fileDescriptor) {
    return new TerminalTable(
        out, () -> WindowSize.of(fileDescriptor).orElse(WindowSize.USUAL), Symbols.in(charset()));
  }

  private static Charset charset() {
    return console().map(Console::charset).orElse(StandardCharsets.US_ASCII);
  }

  /**
   * Passes typed commands on, and {@link PromptCommand.Quit} at the end of the input. Runs in a
   * daemon thread.
   */
  static void readLines(Prompt prompt, Consumer<PromptCommand> commands) {
    Thread.ofPlatform().daemon().name("hearsay-prompt").start(() -> read(prompt, commands));
  }

  private static void read(Prompt prompt, Consumer<PromptCommand> commands) {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, charset()));
    lines.lines().map(prompt::parse).forEach(commands);
    commands.accept(new PromptCommand.Quit());
  }
}
