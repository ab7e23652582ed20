// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.StateTransferResponder;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.trust.BlockVerificationQueue;
import dev.hearsay.domain.trust.IdentityStore;
import dev.hearsay.domain.trust.MessageVerificationQueue;
import dev.hearsay.domain.trust.SigningQueue;

/**
 * This node as its channels see it.
 *
 * @param self the description of this node
 * @param settings the settings of each channel
 * @param services brings timers back to {@link ChannelState#timer}
 * @param members the members of the network
 * @param identities the known identities
 * @param verifications verifies messages
 * @param signatures signs own StateInfos
 * @param blockVerifications verifies blocks
 * @param transferResponder answers requests for ranges of blocks
 * @param listener gets the callbacks
 * @param inTree whether this node takes part in the {@link dev.hearsay.domain.routing.PrefixTree}
 */
@InternalApi
public record ChannelNode(
    SelfDescription self,
    ChannelSettings settings,
    NodeServices<ChannelTimer> services,
    MembershipView members,
    IdentityStore identities,
    MessageVerificationQueue verifications,
    SigningQueue signatures,
    BlockVerificationQueue blockVerifications,
    StateTransferResponder transferResponder,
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
}
