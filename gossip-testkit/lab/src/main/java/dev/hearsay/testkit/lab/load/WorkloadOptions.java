// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.cli.client.Workload;
import dev.hearsay.cli.support.BlockSizeOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of commands that publish blocks at a steady rate in a network of their own. What the
 * number of blocks means differs, so each command declares that itself.
 */
public final class WorkloadOptions {

  @Mixin private BlockSizeOption blockSize = new BlockSizeOption();

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "blocks per second (default: ${DEFAULT-VALUE})")
  private double rate;

  /** Options with a default of {@code rate} blocks per second. */
  public WorkloadOptions(double rate) {
    this.rate = rate;
  }

  /**
   * So many blocks of this size, at this rate.
   *
   * @throws IllegalArgumentException with one line that names the option
   */
  public Workload of(int blocks) {
    return new Workload(blocks, blockSize.bytes(), rate);
  }
}
