// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the GNU C library")
class ClosedPipeTest {
  @ParameterizedTest
  @CsvSource({"| true, Broken pipe, true", "> /dev/full, No space left, false"})
  void closedPipeDiffersFromAFullDiskInChinese(String output, String english, boolean isClosed) {
    String result =
        ChildProcess.of("sh", "-c", "\"$@\" " + output, "sh")
            .arguments(ChildProcess.jvm(ClosedPipeTest.class).command())
            .environment(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "zh_CN"))
            .run()
            .text();

    assertThat(result).contains("closed: " + isClosed);
    assumeFalse(result.contains(english), "the C library does not translate its messages");
  }

  /** Writes to standard output until that fails. */
  public static void main(String[] args) {
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    try {
      while (true) {
        out.write(new byte[1024]);
      }
    } catch (IOException failure) {
      System.err.println(failure.getMessage() + ", closed: " + ClosedPipe.caused(failure));
    }
  }
}
