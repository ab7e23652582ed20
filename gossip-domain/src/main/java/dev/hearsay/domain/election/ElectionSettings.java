// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The timing settings for leader election. All peers in an organization should use the same values.
 *
 * @param startupGracePeriod the maximum time that a candidate waits at startup to discover its
 *     peers
 * @param membershipSampleInterval how often a candidate that is starting up checks for a change in
 *     the number of known peers
 * @param leaderAliveThreshold how long a follower waits for a leadership declaration. The leader
 *     sends two declarations within this time
 * @param leaderElectionDuration how long a candidate waits to hear from others after proposing
 *     itself. Hearsay nodes also wait this long before they replace a dead leader
 */
public record ElectionSettings(
    Duration startupGracePeriod,
    Duration membershipSampleInterval,
    Duration leaderAliveThreshold,
    Duration leaderElectionDuration) {

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if a setting is invalid; the message identifies the setting
   *     and the requirement
   */
  public ElectionSettings {
    Require.positive("startupGracePeriod", startupGracePeriod);
    Require.positive("membershipSampleInterval", membershipSampleInterval);
    Require.positive("leaderAliveThreshold", leaderAliveThreshold);
    Require.positive("leaderElectionDuration", leaderElectionDuration);
  }

  /** Returns Fabric's default settings. */
  public static ElectionSettings defaults() {
    return new ElectionSettings(
        Duration.ofSeconds(15),
        Duration.ofSeconds(1),
        Duration.ofSeconds(10),
        Duration.ofSeconds(5));
  }
}
