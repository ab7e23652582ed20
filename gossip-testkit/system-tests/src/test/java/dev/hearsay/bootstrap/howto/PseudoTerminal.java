// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;

/** Runs a command on a pseudoterminal, which the {@code script} command provides. */
final class PseudoTerminal implements AutoCloseable {
  private static final String CURSOR_HOME = "\033[H";

  private final ChildProcess script;
  private Writer keyboard = Writer.nullWriter();

  PseudoTerminal(Path directory, String command) {
    script =
        ChildProcess.of(
                "script", "--quiet", "--return", "--command", "exec " + command, "/dev/null")
            .directory(directory)
            .environment(Map.of("SHELL", "/bin/sh", "LC_ALL", "C.UTF-8"))
            .onStart(process -> keyboard = process.outputWriter())
            .start();
  }

  void type(String line) throws IOException {
    keyboard.append(line).append('\n').flush();
  }

  /** Returns the output since the screen was last redrawn, without escape sequences. */
  String screen() {
    String output = script.output();
    return output
        .substring(Math.max(0, output.lastIndexOf(CURSOR_HOME)))
        .replaceAll("\\e(\\[[\\d;]*[A-Za-z]|[78])", "");
  }

  /**
   * Sends SIGTERM instead of Ctrl-C, because a build that runs in the background ignores SIGINT.
   */
  void stop() {
    script.handle().children().forEach(ProcessHandle::destroy);
    awaitSuccess();
  }

  void awaitSuccess() {
    assertThat(script.awaitExit()).as(this::screen).isZero();
  }

  @Override
  public void close() {
    script.handle().descendants().forEach(ProcessHandle::destroyForcibly);
    script.close();
  }
}
