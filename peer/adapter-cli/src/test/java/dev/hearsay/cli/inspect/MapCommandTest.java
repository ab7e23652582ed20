// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.cli.support.OneLineErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MapCommandTest {
  private static void assertRejected(String message, String... args) {
    assertThat(errorOf(2, args)).startsWith("hearsay: " + message);
  }

  private static String errorOf(int expectedExitCode, String... args) {
    MapHost host =
        (port, title, networks) -> {
          throw new AssertionError("the map must not be served");
        };
    OneLineErrors errors = new OneLineErrors(_ -> false, _ -> false);
    StringWriter err = new StringWriter();

    int exitCode =
        new CommandLine(new MapCommand(host))
            .setParameterExceptionHandler(errors)
            .setExecutionExceptionHandler(errors)
            .setErr(new PrintWriter(err, true))
            .execute(args);

    assertThat(err.toString()).hasLineCount(1);
    assertThat(exitCode).isEqualTo(expectedExitCode);
    return err.toString();
  }

  @Test
  void adviceForADeadAddressUsesTheSyntaxOfThisCommand() throws IOException {
    String address;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      address = "127.0.0.1:" + closed.getLocalPort();
    }

    assertThat(errorOf(1, address)).contains("as HOST:PORT").doesNotContain("--admin");
  }

  @Test
  void numbersThatAreNoPortsAreRejected() {
    assertRejected("--web 70000 is not a port", "127.0.0.1:9444", "--web", "70000");
  }

  @Test
  void malformedAddressesAreRejected() {
    assertRejected("HOST:PORT: ", "nowhere");
  }
}
