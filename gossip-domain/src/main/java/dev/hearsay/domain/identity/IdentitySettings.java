// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.identity;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.time.Duration;

/**
 * Limits of the stored identities.
 *
 * @param usageThreshold an identity that was not used for this long is removed
 * @param maxIdentities the maximum number of identities, without the own one; the least recently
 *     used are removed first
 * @param maxIdentityBytes the largest serialized identity that is accepted, in bytes
 * @param maxTotalBytes the maximum size of all identities, without the own one
 */
public record IdentitySettings(
    Duration usageThreshold, int maxIdentities, int maxIdentityBytes, long maxTotalBytes) {

  private static final int SWEEPS_PER_THRESHOLD = 10;

  /**
   * Checks the values and their relations.
   *
   * @throws IllegalArgumentException naming the invalid value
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

  /** Fabric's threshold of an hour; and at most 10,000 identities of 96 KiB, 64 MiB in total. */
  public static IdentitySettings defaults() {
    return new IdentitySettings(
        Duration.ofHours(1), 10_000, PeerIdentity.MAX_BYTES, 64L * 1024 * 1024);
  }

  /**
   * The interval between two sweeps for unused and expired identities: a tenth of the usage
   * threshold.
   */
  public Duration sweepInterval() {
    return usageThreshold.dividedBy(SWEEPS_PER_THRESHOLD);
  }
}
