// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.util.function.Consumer;

/**
 * Limits of membership, in count and in bytes. All are at least 1.
 *
 * @param maxMembersPerOrg members of one organization, alive and dead together
 * @param maxReportedDead dead members that are known only from reports of others, and are probed
 *     therefore
 * @param maxTombstones removed members whose last alive message is kept
 * @param maxResponseElements elements in one membership response, received or sent
 * @param maxResponseBytes bytes of all elements in one membership response that is sent
 * @param maxQuestions requests that wait for a response
 * @param maxWaiting callers that wait for the next own alive message to be signed; heartbeats, sync
 *     rounds and requests to seeds may exceed it
 * @param maxProbes probes of dead members that run at the same time
 * @param maxAliveBytes bytes of one alive message with signature and secret
 * @param maxMetadataBytes bytes of metadata in one alive message
 */
public record DiscoveryLimits(
    int maxMembersPerOrg,
    int maxReportedDead,
    int maxTombstones,
    int maxResponseElements,
    int maxResponseBytes,
    int maxQuestions,
    int maxWaiting,
    int maxProbes,
    int maxAliveBytes,
    int maxMetadataBytes) {

  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException naming the limit that is not positive
   */
  public DiscoveryLimits {
    Require.positive("maxMembersPerOrg", maxMembersPerOrg);
    Require.positive("maxReportedDead", maxReportedDead);
    Require.positive("maxTombstones", maxTombstones);
    Require.positive("maxResponseElements", maxResponseElements);
    Require.positive("maxResponseBytes", maxResponseBytes);
    Require.positive("maxQuestions", maxQuestions);
    Require.positive("maxWaiting", maxWaiting);
    Require.positive("maxProbes", maxProbes);
    Require.positive("maxAliveBytes", maxAliveBytes);
    Require.positive("maxMetadataBytes", maxMetadataBytes);
  }

  /** Up to ten thousand peers of each organization. */
  public static DiscoveryLimits defaults() {
    return new Builder().build();
  }

  /** These limits with changed values: {@code with(values -> values.maxProbes = 4)}. */
  public DiscoveryLimits with(Consumer<Builder> change) {
    Builder values = new Builder();
    values.maxMembersPerOrg = maxMembersPerOrg;
    values.maxReportedDead = maxReportedDead;
    values.maxTombstones = maxTombstones;
    values.maxResponseElements = maxResponseElements;
    values.maxResponseBytes = maxResponseBytes;
    values.maxQuestions = maxQuestions;
    values.maxWaiting = maxWaiting;
    values.maxProbes = maxProbes;
    values.maxAliveBytes = maxAliveBytes;
    values.maxMetadataBytes = maxMetadataBytes;
    change.accept(values);
    return values.build();
  }

  /** The values of new limits, here with their defaults. */
  public static final class Builder {
    public int maxMembersPerOrg = 10_000;
    public int maxReportedDead = 1_000;
    public int maxTombstones = 20_000;
    public int maxResponseElements = 20_000;
    public int maxResponseBytes = 64 * MIB;
    public int maxQuestions = 4_096;
    public int maxWaiting = 1_024;
    public int maxProbes = 16;
    public int maxAliveBytes = PeerIdentity.MAX_MESSAGE_BYTES + PeerIdentity.MAX_SIGNATURE_BYTES;
    public int maxMetadataBytes = 4 * KIB;

    private Builder() {}

    private DiscoveryLimits build() {
      return new DiscoveryLimits(
          maxMembersPerOrg,
          maxReportedDead,
          maxTombstones,
          maxResponseElements,
          maxResponseBytes,
          maxQuestions,
          maxWaiting,
          maxProbes,
          maxAliveBytes,
          maxMetadataBytes);
    }
  }
}
