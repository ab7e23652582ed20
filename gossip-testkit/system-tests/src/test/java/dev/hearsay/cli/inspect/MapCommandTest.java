// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.fixtures.process.CommandResult;
import org.junit.jupiter.api.Test;

class MapCommandTest {
  private static void assertRejected(String message, String... args) {
    CommandResult result = Cli.run(args);

    assertThat(result.err()).startsWith("hearsay: " + message).hasLineCount(1);
    assertThat(result.exitCode()).isEqualTo(2);
  }

  @Test
  void numbersThatAreNoPortsAreRejected() {
    assertRejected("--web 70000 is not a port", "map", "127.0.0.1:9444", "--web", "70000");
  }

  @Test
  void malformedAddressesAreRejected() {
    assertRejected("HOST:PORT: ", "map", "nowhere");
  }
}
