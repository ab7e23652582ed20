// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.DisclosurePolicy;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Routes heartbeats, except for those that {@link OrgRouting} keeps within the local organization.
 *
 * <p>Each heartbeat is sent to a few members that are allowed to know about its author. Heartbeats
 * from another organization are sent only to members with an external endpoint. If a selected
 * member has no external endpoint, that member is skipped and no replacement is selected. A
 * heartbeat is not sent at all if the identity of its author is unknown. A heartbeat is never sent
 * back to the peer that it came from.
 *
 * @param peers the number of members to select for each heartbeat
 */
record AliveRouting(int peers, Randomness randomness) implements RoutingRule {

  @Override
  public boolean handles(OutgoingMessage message, RoutingView view) {
    return message.content() instanceof Content.AliveMessage;
  }

  @Override
  public RoutingResult route(List<OutgoingMessage> batch, RoutingView view) {
    PeerSelector selector = new PeerSelector(view, randomness);
    List<PeerMessage> messages = new ArrayList<>();
    for (OutgoingMessage message : batch) {
      if (message.content() instanceof Content.AliveMessage alive) {
        messages.addAll(message.copiesFor(targetsOf(message, alive, selector, view)));
      }
    }
    return RoutingResult.of(messages);
  }

  private List<NetworkMember> targetsOf(
      OutgoingMessage message,
      Content.AliveMessage alive,
      PeerSelector selector,
      RoutingView view) {
    OrgId org = view.orgOf(alive.author());
    if (org == null) {
      return List.of();
    }
    DisclosurePolicy policy = view.policy();
    boolean visible = !alive.membership().externalEndpoint().isNone();
    Predicate<NetworkMember> filter =
        member ->
            message.isFor(member)
                && policy.mayPushHeartbeat(view.orgOf(member.pkiId()), org, visible);
    return selector.selectFor(message, peers, filter).stream()
        .filter(target -> !target.externalEndpoint().isNone() || policy.mayPushToHidden(org))
        .toList();
  }
}
