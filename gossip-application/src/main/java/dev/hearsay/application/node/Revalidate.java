// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.identity.IdentityMapper;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The use case of {@code suspectPeers}, which validates known identities again. Joining and leaving
 * a channel use it too, because they change whom the node trusts.
 */
final class Revalidate {
  private final IdentityMapper identities;
  private final Revalidations jobs;
  private final MessageVerificationQueue verifications;
  private final BlockVerificationQueue blockVerifications;
  private final Connections connections;
  private final Rejections rejections;

  Revalidate(
      IdentityMapper identities,
      Revalidations jobs,
      MessageVerificationQueue verifications,
      BlockVerificationQueue blockVerifications,
      Connections connections,
      Rejections rejections) {
    this.identities = identities;
    this.jobs = jobs;
    this.verifications = verifications;
    this.blockVerifications = blockVerifications;
    this.connections = connections;
    this.rejections = rejections;
  }

  void all(Now now) {
    allExcept(List.of(), now);
  }

  /** Repeats the verifications that are running, and submits a job for each suspect identity. */
  void allExcept(List<PkiId> cleared, Now now) {
    verifications.invalidatePending();
    blockVerifications.invalidatePending();
    revalidateIdentities(cleared, now);
  }

  /** Like {@link #all}, but keeps the running verifications that a channel cannot affect. */
  void afterConfiguring(ChannelId channel, Now now) {
    verifications.invalidatePending(channel);
    blockVerifications.invalidatePending(channel);
    revalidateIdentities(List.of(), now);
  }

  private void revalidateIdentities(List<PkiId> cleared, Now now) {
    connections.invalidatePendingHandshakes();
    Set<PkiId> skipped = new HashSet<>(cleared);
    identities
        .identitiesToRevalidate(known -> !skipped.contains(known.pkiId()), now)
        .forEach(jobs::request);
  }

  /** Applies the result of a job. An invalid identity is purged, with its member and links. */
  void completed(Input.Revalidated result, Now now) {
    PkiId peer = result.identity().pkiId();
    if (!result.advisorFailure().isEmpty()) {
      rejections.add(Rejection.CRYPTO_ADAPTER_FAILED, peer, result.advisorFailure());
    }
    identities.revalidated(result.identity(), result.verdict(), now);
    jobs.completed(peer);
  }
}
