// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.UsageCheck;
import picocli.CommandLine.Option;

/** The {@code --clients} option, which selects the content of a benchmark's blocks. */
final class ClientsOption {
  private static final int MAX_CLIENTS = 500;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description =
          "fills blocks with endorsed transactions of about 4 KB from N distinct clients; 0 fills"
              + " them with random bytes (default: ${DEFAULT-VALUE})")
  int count;

  void check() {
    UsageCheck.requireRange("--clients", count, 0, MAX_CLIENTS);
  }
}
