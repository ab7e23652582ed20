// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import dev.hearsay.wire.orderer.BatchSize;
import dev.hearsay.wire.orderer.BatchTimeout;
import dev.hearsay.wire.orderer.etcdraft.Options;
import java.time.Duration;

/**
 * The settings that control how a channel's orderers create blocks.
 *
 * @param maxMessageCount the number of transactions after which a block is cut
 * @param batchTimeout the time after which a block is cut, no matter how few transactions it has
 * @param tickInterval Raft's unit of time; an election starts after ten ticks without a leader
 */
public record OrdererSettings(int maxMessageCount, Duration batchTimeout, Duration tickInterval) {

  /** The settings of Fabric's sample networks. */
  public static final OrdererSettings DEFAULTS =
      new OrdererSettings(500, Duration.ofSeconds(2), Duration.ofMillis(500));

  private static final int MEBIBYTE = 1 << 20;

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if a value is not positive
   */
  public OrdererSettings {
    if (maxMessageCount < 1 || batchTimeout.toMillis() < 1 || tickInterval.toMillis() < 1) {
      throw new IllegalArgumentException(
          "a block after %s transactions or %s, and ticks of %s: all must be positive"
              .formatted(maxMessageCount, batchTimeout, tickInterval));
    }
  }

  BatchSize batchSize() {
    return BatchSize.newBuilder()
        .setMaxMessageCount(maxMessageCount)
        .setAbsoluteMaxBytes(10 * MEBIBYTE)
        .setPreferredMaxBytes(2 * MEBIBYTE)
        .build();
  }

  BatchTimeout timeout() {
    return BatchTimeout.newBuilder().setTimeout(text(batchTimeout)).build();
  }

  Options raftOptions() {
    return Options.newBuilder()
        .setTickInterval(text(tickInterval))
        .setElectionTick(10)
        .setHeartbeatTick(1)
        .setMaxInflightBlocks(5)
        .setSnapshotIntervalSize(16 * MEBIBYTE)
        .build();
  }

  private static String text(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + "s"
        : duration.toMillis() + "ms";
  }
}
