// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.List;

/**
 * Routes messages that stay within the local organization: organization-restricted messages, and
 * heartbeats of local members that have no external endpoint.
 *
 * <p>Within a batch, all of this node's own messages go to one set of peers, and all relayed
 * messages go to a second set. If the peer that sent a message is in the selected set, that peer is
 * skipped, so the message may go to fewer peers than configured.
 *
 * @param peers the number of members to select
 */
record OrgRouting(int peers, Randomness randomness) implements RoutingRule {

  @Override
  public boolean handles(OutgoingMessage message, RoutingView view) {
    GossipMessage decoded = message.signed().message();
    return decoded.tag().isOrgRestricted()
        || (decoded.content() instanceof Content.AliveMessage alive
            && alive.membership().externalEndpoint().isNone()
            && view.isOwnOrg(alive.author()));
  }

  @Override
  public RoutingResult route(List<OutgoingMessage> batch, RoutingView view) {
    List<PeerMessage> messages = new ArrayList<>();
    messages.addAll(toSamePeers(batch.stream().filter(message -> message.isOwn()).toList(), view));
    messages.addAll(toSamePeers(batch.stream().filter(message -> !message.isOwn()).toList(), view));
    return RoutingResult.of(messages);
  }

  private List<PeerMessage> toSamePeers(List<OutgoingMessage> messages, RoutingView view) {
    if (messages.isEmpty()) {
      return List.of();
    }
    List<NetworkMember> selected =
        new PeerSelector(view, randomness)
            .selectFor(messages.getFirst(), peers, member -> view.isOwnOrg(member.pkiId()));
    return messages.stream().flatMap(message -> message.copiesFor(selected).stream()).toList();
  }
}
