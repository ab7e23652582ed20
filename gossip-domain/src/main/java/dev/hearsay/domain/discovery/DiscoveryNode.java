// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.SigningQueue;

/**
 * This node as {@link Discovery} sees it.
 *
 * @param self the description of this node
 * @param services brings timers back to {@link Discovery#timer}
 * @param identities the known identities
 * @param verifications verifies alive messages
 * @param signatures signs own alive messages
 * @param listener gets changes that other components need at once
 * @param policy says who may learn of whom
 * @param heartbeatNonce the outer nonce of this node's heartbeats, which advertises features
 */
@InternalApi
public record DiscoveryNode(
    SelfDescription self,
    DiscoverySettings settings,
    NodeServices<DiscoveryTimer> services,
    IdentityStore identities,
    MessageVerificationQueue verifications,
    SigningQueue signatures,
    DiscoveryListener listener,
    DisclosurePolicy policy,
    long heartbeatNonce) {

  /** A node that tells others of members as {@link DisclosurePolicy} permits. */
  public DiscoveryNode(
      SelfDescription self,
      DiscoverySettings settings,
      NodeServices<DiscoveryTimer> services,
      IdentityStore identities,
      MessageVerificationQueue verifications,
      SigningQueue signatures,
      DiscoveryListener listener,
      long heartbeatNonce) {
    this(
        self,
        settings,
        services,
        identities,
        verifications,
        signatures,
        listener,
        new DisclosurePolicy(self.org()),
        heartbeatNonce);
  }

  DiscoveryLimits limits() {
    return settings.limits();
  }

  boolean isSelf(PkiId peer) {
    return self.pkiId().equals(peer);
  }

  /** Whether this node and a peer may ask each other for members. */
  boolean mayConnect(OrgId remote, boolean hasExternalEndpoint) {
    return policy.mayConnect(remote, hasExternalEndpoint && !self.externalEndpoint().isNone());
  }

  /** Counts what discovery rejects. */
  Rejections rejections() {
    return services.rejections();
  }
}
