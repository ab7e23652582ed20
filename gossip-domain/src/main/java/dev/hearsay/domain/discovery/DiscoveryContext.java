// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.discovery;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.SigningQueue;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Everything that {@link Discovery} needs from the local node: its description, settings and
 * services.
 *
 * @param self the description of this node
 * @param services the node's services, which deliver timers back to {@link Discovery#timer}
 * @param identities the known identities
 * @param verifications the queue that verifies incoming heartbeats
 * @param signatures the queue that signs this node's heartbeats
 * @param listener the listener for changes that other components need to know about immediately
 * @param lookUp starts a lookup of a name, whose result goes to {@link Discovery#resolved}
 * @param heartbeatNonce the value for the nonce field of this node's heartbeat messages. The node
 *     uses this field to advertise the features that it supports
 */
@InternalApi
public record DiscoveryContext(
    SelfDescription self,
    DiscoverySettings settings,
    NodeServices<DiscoveryTimer> services,
    IdentityStore identities,
    MessageVerificationQueue verifications,
    SigningQueue signatures,
    DiscoveryListener listener,
    Consumer<Endpoint> lookUp,
    long heartbeatNonce) {

  /** Returns the rules for which peers may learn about which members. */
  DisclosurePolicy policy() {
    return new DisclosurePolicy(self.org());
  }

  DiscoveryLimits limits() {
    return settings.limits();
  }

  boolean isSelf(PkiId peer) {
    return self.pkiId().equals(peer);
  }

  /** Returns whether this node and a peer may exchange membership requests. */
  boolean mayConnect(OrgId remote, boolean hasExternalEndpoint) {
    return policy().mayConnect(remote, hasExternalEndpoint && !self.externalEndpoint().isNone());
  }

  Rejections rejections() {
    return services.rejections();
  }

  void schedule(Duration delay, DiscoveryTimer timer) {
    services.timers().schedule(delay, timer);
  }

  void emit(GossipEvent event) {
    services.metrics().on(event);
  }
}
