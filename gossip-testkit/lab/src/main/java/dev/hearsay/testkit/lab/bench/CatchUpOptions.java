// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.cli.support.BlockSizeOption;
import dev.hearsay.cli.support.JsonOption;
import dev.hearsay.cli.support.OutputTarget;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.testkit.lab.network.NetworkPlan;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code hearsay bench catch-up}. */
final class CatchUpOptions {
  @Option(
      names = "--peers",
      paramLabel = "N",
      description = "number of nodes that have the blocks (default: ${DEFAULT-VALUE})")
  int peers = 3;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description = "number of blocks in their ledgers (default: ${DEFAULT-VALUE})")
  int blocks = 10_000;

  @Mixin final BlockSizeOption blockSize = new BlockSizeOption();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "how many times the new node starts with an empty ledger; the first runs are slower"
              + " because of JIT compilation (default: ${DEFAULT-VALUE})")
  int runs = 5;

  @Option(
      names = "--backfill",
      description = "the new node starts with the last block and backfills the others")
  boolean backfill;

  @Mixin final ClientsOption clients = new ClientsOption();

  @Mixin private JsonOption json = new JsonOption();

  /**
   * Checks that the options are in range.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   */
  void check() {
    clients.check();
    UsageCheck.requireRange("--peers", peers, 1, NetworkPlan.MAX_NODES - 1);
    UsageCheck.requireRange("--blocks", blocks, 1, Integer.MAX_VALUE);
    UsageCheck.requireRange("--block-size", blockSize.bytes(), 0, BlockMaker.MAX_PAYLOAD_BYTES);
    UsageCheck.requireRange("--runs", runs, 1, 1_000);
  }

  /** Returns the destination of the JSON result. */
  OutputTarget json() {
    return json.target();
  }
}
