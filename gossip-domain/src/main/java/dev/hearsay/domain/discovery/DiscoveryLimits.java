// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.limit.Require;
import java.util.function.Consumer;

/**
 * The count and size limits for membership. Every limit must be at least 1.
 *
 * @param maxMembersPerOrg the maximum number of members per organization, counting both live and
 *     dead members
 * @param maxReportedDead the maximum number of dead members that are known only from other peers'
 *     reports; this node probes each of these members
 * @param maxTombstones the maximum number of removed members whose last heartbeat is kept
 * @param maxResponseElements the maximum number of elements in a membership response, whether sent
 *     or received
 * @param maxResponseBytes the maximum total size of the elements in an outgoing membership response
 * @param maxQuestions the maximum number of requests waiting for a response
 * @param maxWaiting the maximum number of callers waiting for this node's next heartbeat to be
 *     signed; periodic heartbeats, rounds of membership requests and requests to seeds are exempt
 *     from this limit
 * @param maxProbes the maximum number of concurrent probes of dead members
 * @param maxAliveBytes the maximum size of a heartbeat, including its signature and secret
 * @param maxMetadataBytes the maximum size of the metadata in a heartbeat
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
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a limit is not positive; the message identifies the limit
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

  /** Returns the default limits, which allow up to 10,000 peers per organization. */
  public static DiscoveryLimits defaults() {
    return new Builder().build();
  }

  /**
   * Returns a modified copy of these limits. For example: {@code with(values -> values.maxProbes =
   * 4)}.
   */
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

  /** A mutable builder for discovery limits. Its field initializers define the default values. */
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
