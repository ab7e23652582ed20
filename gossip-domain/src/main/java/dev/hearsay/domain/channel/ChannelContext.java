// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.serve.StateTransferResponder;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.SigningQueue;

/**
 * The parts of the local node that its channels depend on.
 *
 * @param self the description of this node
 * @param settings the settings that apply to every channel
 * @param services the node's services, whose timers are routed to {@link ChannelState#timer}
 * @param members the members of the network
 * @param identities the known identities
 * @param verifications the queue that verifies messages
 * @param signatures the queue that signs this node's StateInfos
 * @param blockVerifications the queue that verifies blocks
 * @param transferResponder the responder that serves range requests
 * @param extensions the additions to Fabric's block gossip
 * @param listener the listener for channel events
 * @param inTree whether this node participates in the {@link dev.hearsay.domain.routing.PrefixTree}
 */
@InternalApi
public record ChannelContext(
    SelfDescription self,
    ChannelSettings settings,
    NodeServices<ChannelTimer> services,
    MembershipView members,
    IdentityStore identities,
    MessageVerificationQueue verifications,
    SigningQueue signatures,
    BlockVerificationQueue blockVerifications,
    StateTransferResponder transferResponder,
    BlockExtensionFactory extensions,
    ChannelListener listener,
    boolean inTree) {

  ChannelLimits limits() {
    return settings.limits();
  }

  boolean isSelf(PkiId peer) {
    return self.pkiId().equals(peer);
  }

  boolean isOwn(OrgId org) {
    return self.org().equals(org);
  }

  /** Returns whether a feature bit is set in the nonce of a member's latest heartbeat. */
  public boolean signals(PkiId peer, long bit) {
    return members
        .lookup(peer)
        .map(member -> services.codec().decode(member.envelope()))
        .filter(decoded ->
            decoded instanceof Decoded.Value<SignedMessage>(SignedMessage heartbeat)
                && (heartbeat.message().nonce() & bit) != 0)
        .isPresent();
  }
}
