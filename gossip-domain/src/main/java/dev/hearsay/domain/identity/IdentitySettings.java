// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * The limits on stored identities.
 *
 * @param usageThreshold how long an identity can go unused before it is removed
 * @param maxIdentities the maximum number of identities, excluding this node's own; the least
 *     recently used are removed first
 * @param maxIdentityBytes the maximum size of a serialized identity, in bytes
 * @param maxTotalBytes the maximum total size of all identities, excluding this node's own
 */
public record IdentitySettings(
    Duration usageThreshold, int maxIdentities, int maxIdentityBytes, long maxTotalBytes) {

  private static final int SWEEPS_PER_THRESHOLD = 10;

  /**
   * Validates the settings and checks that they are consistent with each other.
   *
   * @throws IllegalArgumentException if a setting is invalid; the message identifies the setting
   */
  public IdentitySettings {
    Require.that(
        usageThreshold.compareTo(Duration.ofMillis(SWEEPS_PER_THRESHOLD)) >= 0,
        "usageThreshold",
        usageThreshold,
        "be at least 10 ms");
    Require.positive("maxIdentities", maxIdentities);
    Require.positive("maxIdentityBytes", maxIdentityBytes);
    Require.atLeast("maxTotalBytes", maxTotalBytes, "maxIdentityBytes", maxIdentityBytes);
  }

  /**
   * Returns the defaults, which use Fabric's usage threshold of one hour and allow at most 10,000
   * identities. The size limits are 96 KiB per identity and 64 MiB in total.
   */
  public static IdentitySettings defaults() {
    return new IdentitySettings(
        Duration.ofHours(1), 10_000, PeerIdentity.MAX_BYTES, 64L * 1024 * 1024);
  }

  /**
   * Returns the interval between sweeps for unused and expired identities. The interval is 10% of
   * the usage threshold.
   */
  public Duration sweepInterval() {
    return usageThreshold.dividedBy(SWEEPS_PER_THRESHOLD);
  }
}
