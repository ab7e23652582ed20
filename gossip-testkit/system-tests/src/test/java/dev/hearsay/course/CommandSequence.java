// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.course;

import dev.hearsay.bootstrap.Main;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs commands of the program in a process of their own, up to the first that fails. A command
 * that shows a page ends when the page has been read.
 */
final class CommandSequence {

  private CommandSequence() {}

  /** Each argument is a command; the exit code is that of the last one that ran. */
  public static void main(String[] commands) {
    int exitCode = 0;
    for (int i = 0; i < commands.length && exitCode == 0; i++) {
      Terminal terminal = new Terminal();
      terminal.println("> " + commands[i]);
      int ended = Main.run(commands[i].split(" "), terminal, terminal);
      exitCode = terminal.hasReadPage ? 0 : ended;
    }
    System.exit(exitCode);
  }

  /** Reads a page as soon as its address is printed, and then interrupts the command. */
  private static final class Terminal extends PrintWriter {
    private static final Pattern PAGE = Pattern.compile("live map at (\\S+)");

    private boolean hasReadPage;

    Terminal() {
      super(System.out, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println(String line) {
      super.println(line);
      Matcher page = PAGE.matcher(line);
      if (page.find()) {
        try (InputStream html = URI.create(page.group(1)).toURL().openStream()) {
          hasReadPage = html.readAllBytes().length > 0;
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        Thread.currentThread().interrupt();
      }
    }
  }
}
