// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * Settings that control when a node publishes its ledger height early, before the publish interval
 * ends. Fabric always waits for the interval to end, so a peer that misses the last block of a
 * burst may not notice for up to four seconds.
 *
 * @param minDelay the minimum time without a new block before the height is published. The delay is
 *     randomized so that nodes do not all publish at the same time
 * @param maxDelay the maximum time without a new block before the height is published
 * @param gap the minimum time between two early publications
 * @param redundancy the threshold at which early publication becomes unnecessary. If this many
 *     other peers have published the same height or a greater one, this node waits for the regular
 *     interval
 */
public record AnnouncementSettings(
    Duration minDelay, Duration maxDelay, Duration gap, int redundancy) {

  /**
   * Validates the settings, individually and against each other.
   *
   * @throws IllegalArgumentException if a value is invalid; the message identifies the value and
   *     the requirement
   */
  public AnnouncementSettings {
    Require.positive("minDelay", minDelay);
    Require.notLonger("minDelay", minDelay, "maxDelay", maxDelay);
    Require.positive("gap", gap);
    Require.positive("redundancy", redundancy);
  }

  /** Returns the defaults: publish 100 to 400 ms after the last block, at most twice a second. */
  public static AnnouncementSettings defaults() {
    return new AnnouncementSettings(
        Duration.ofMillis(100), Duration.ofMillis(400), Duration.ofMillis(500), 2);
  }

  /** Returns a copy of these settings with every duration divided by {@code factor}. */
  public AnnouncementSettings faster(int factor) {
    return new AnnouncementSettings(
        minDelay.dividedBy(factor), maxDelay.dividedBy(factor), gap.dividedBy(factor), redundancy);
  }
}
