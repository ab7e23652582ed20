// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.RoutingResult.Cause;
import dev.hearsay.domain.routing.RoutingResult.Unrouted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Routes channel messages.
 *
 * <ul>
 *   <li>Blocks are sent to members of the local organization that participate in the channel, as
 *       selected by the {@link DisseminationStrategy}.
 *   <li>Leadership messages are sent to all members of the local organization that participate in
 *       the channel.
 *   <li>StateInfos are sent to a few members of the channel's organizations. A StateInfo stays
 *       within the local organization if this node has not joined the channel, or if the
 *       StateInfo's author has no external endpoint.
 * </ul>
 *
 * <p>A message is never sent back to the peer that it came from.
 *
 * @param strategy the strategy that selects the targets for blocks
 * @param peers the number of members to select for each StateInfo
 */
record ChannelRouting(DisseminationStrategy strategy, int peers, Randomness randomness)
    implements RoutingRule {

  @Override
  public boolean handles(OutgoingMessage message, RoutingView view) {
    return message.content() instanceof Content.DataMessage
        || message.content() instanceof Content.LeadershipMessage
        || message.content() instanceof Content.StateInfo;
  }

  @Override
  public RoutingResult route(List<OutgoingMessage> batch, RoutingView view) {
    List<PeerMessage> messages = new ArrayList<>();
    List<Unrouted> unrouted = new ArrayList<>();
    byChannel(of(batch, Content.DataMessage.class))
        .forEach((channel, blocks) -> {
          Optional<ChannelAudience> audience = view.channels().audience(channel);
          if (audience.isPresent()) {
            List<NetworkMember> eligible = ownParticipants(audience.get(), view);
            messages.addAll(strategy.selectTargets(blocks, eligible, randomness));
          } else {
            blocks.forEach(block -> unrouted.add(new Unrouted(block, Cause.CHANNEL_NOT_JOINED)));
          }
        });
    for (OutgoingMessage leadership : of(batch, Content.LeadershipMessage.class)) {
      Optional<ChannelAudience> audience = view.channels().audience(leadership.channel());
      if (audience.isPresent()) {
        messages.addAll(leadership.copiesFor(ownParticipants(audience.get(), view)));
      } else {
        unrouted.add(new Unrouted(leadership, Cause.CHANNEL_NOT_JOINED));
      }
    }
    messages.addAll(routeStateInfos(of(batch, Content.StateInfo.class), view));
    return new RoutingResult(messages, unrouted);
  }

  private static List<OutgoingMessage> of(
      List<OutgoingMessage> batch, Class<? extends Content> kind) {
    List<OutgoingMessage> selected = new ArrayList<>(batch);
    selected.removeIf(message -> !kind.isInstance(message.content()));
    return selected;
  }

  /** Groups messages by channel, in order of first appearance. */
  private static Map<ChannelId, List<OutgoingMessage>> byChannel(List<OutgoingMessage> messages) {
    Map<ChannelId, List<OutgoingMessage>> channels = new LinkedHashMap<>();
    for (OutgoingMessage message : messages) {
      channels.computeIfAbsent(message.channel(), _ -> new ArrayList<>()).add(message);
    }
    return channels;
  }

  /**
   * Returns the members of the local organization that participate in the channel, or none if the
   * organization is not in the channel.
   */
  private static List<NetworkMember> ownParticipants(ChannelAudience audience, RoutingView view) {
    if (!audience.isOrgInChannel(view.policy().own())) {
      return List.of();
    }
    return view.alive().stream()
        .filter(member -> view.isOwnOrg(member.pkiId()) && audience.isEligible(member.pkiId()))
        .toList();
  }

  private List<PeerMessage> routeStateInfos(List<OutgoingMessage> messages, RoutingView view) {
    PeerSelector selector = new PeerSelector(view, randomness);
    List<PeerMessage> copies = new ArrayList<>();
    for (OutgoingMessage message : messages) {
      if (message.content() instanceof Content.StateInfo stateInfo) {
        Predicate<NetworkMember> audience = audienceOf(stateInfo, view);
        copies.addAll(
            message.copiesFor(selector.selectFor(message, peers, audience.and(message::isFor))));
      }
    }
    return copies;
  }

  private static Predicate<NetworkMember> audienceOf(
      Content.StateInfo stateInfo, RoutingView view) {
    return view.channels()
        .audience(stateInfo)
        .filter(channel -> view.members().hasExternalEndpoint(stateInfo.pkiId()))
        .<Predicate<NetworkMember>>map(channel -> member -> isInChannel(member, channel, view))
        .orElse(member -> view.isOwnOrg(member.pkiId()));
  }

  private static boolean isInChannel(
      NetworkMember member, ChannelAudience channel, RoutingView view) {
    OrgId org = view.orgOf(member.pkiId());
    return org != null && channel.isOrgInChannel(org);
  }
}
