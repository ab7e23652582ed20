// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.cli.support.UsageCheck;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A series of blocks to be published at a steady rate.
 *
 * @param blocks the number of blocks, 0 or more
 * @param blockBytes the payload size of each block, from 0 to 64 MiB
 * @param perSecond the rate in blocks per second, greater than 0 and at most {@value
 *     #MAX_PER_SECOND}
 */
public record Workload(int blocks, int blockBytes, double perSecond) {
  /** The maximum rate in blocks per second. */
  public static final int MAX_PER_SECOND = 100_000;

  /** Peers reject blocks that are much larger. */
  private static final int MAX_BLOCK_BYTES = 64 << 20;

  /**
   * Checks that the values are in range.
   *
   * @throws IllegalArgumentException if a value is out of range; the one-line message identifies
   *     the command-line option
   */
  public Workload {
    UsageCheck.require(blocks >= 0, "--blocks " + blocks + " is negative");
    UsageCheck.requireRange("--block-size", blockBytes, 0, MAX_BLOCK_BYTES);
    UsageCheck.require(
        perSecond > 0 && perSecond <= MAX_PER_SECOND,
        "--rate " + perSecond + " must be greater than 0 and at most " + MAX_PER_SECOND);
  }

  /** Returns a workload with the same rate and block size that lasts for {@code time}. */
  public Workload lasting(Duration time) {
    double count = Math.ceil(perSecond * time.toNanos() / TimeUnit.SECONDS.toNanos(1));
    return new Workload((int) Math.min(count, Integer.MAX_VALUE), blockBytes, perSecond);
  }

  /**
   * Returns the time at which the block with this index is due, in nanoseconds after the first
   * block.
   */
  public long dueNanos(int index) {
    return Math.round(index * (TimeUnit.SECONDS.toNanos(1) / perSecond));
  }
}
