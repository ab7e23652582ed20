// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

class ResultStreamTest {
  private final StringWriter err = new StringWriter();

  @Test
  void commandEndsQuietlyWithItsReader() {
    assertThat(printForever("Broken pipe")).isEqualTo(141);
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void fullDiskIsOneLine() {
    assertThat(printForever("No space left on device")).isEqualTo(2);
    assertThat(err.toString())
        .isEqualToIgnoringNewLines(
            "hearsay: cannot write to standard output: No space left on device");
  }

  @Test
  void helpEndsQuietlyWithItsReader() {
    assertThat(printForever("Broken pipe", "--help")).isEqualTo(141);
    assertThat(err.toString()).isEmpty();
  }

  /** Runs a command that ends only when its output fails, at the third line. */
  private int printForever(String failure, String... args) {
    OutputStream failing =
        new OutputStream() {
          private int lines;

          @Override
          public void write(int value) throws IOException {
            lines += value == '\n' ? 1 : 0;
            if (lines > 2) {
              throw new IOException(failure);
            }
          }
        };
    return new CommandLine(new Endless())
        .setExecutionStrategy(new OneLineErrors(_ -> false, _ -> false))
        .setExecutionExceptionHandler(new OneLineErrors(_ -> false, _ -> false))
        .setOut(ResultStream.writer(failing, StandardCharsets.UTF_8))
        .setErr(new PrintWriter(err, true))
        .execute(args);
  }

  @Command(name = "endless", mixinStandardHelpOptions = true)
  private static final class Endless implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
      while (true) {
        spec.commandLine().getOut().println("line");
      }
    }
  }
}
