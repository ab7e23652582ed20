// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.BlockSizeOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options shared by commands that start their own network and publish blocks at a steady rate.
 * The block count means something different in each command, so each command declares its own
 * option for it.
 */
public final class WorkloadOptions {

  @Mixin private BlockSizeOption blockSize = new BlockSizeOption();

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "blocks per second (default: ${DEFAULT-VALUE})")
  private double rate;

  /** Creates the options with a default of {@code rate} blocks per second. */
  public WorkloadOptions(double rate) {
    this.rate = rate;
  }

  /**
   * Returns a workload with the given number of blocks, at the configured size and rate.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the invalid option
   */
  public Workload of(int blocks) {
    return new Workload(blocks, blockSize.bytes(), rate);
  }
}
