// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Tracks the events that would take a listener's gauges back to zero. A listener that outlives its
 * node needs them, because the next node reports its own links, members and identities. Holds one
 * event for each entry in the node's bounded tables. Thread-safe.
 */
final class FinalEvents {

  private final Map<LinkId, GossipEvent> links = new ConcurrentHashMap<>();
  private final Map<PkiId, GossipEvent> members = new ConcurrentHashMap<>();
  private final Map<PkiId, GossipEvent> identities = new ConcurrentHashMap<>();
  private final Map<ChannelId, GossipEvent> channels = new ConcurrentHashMap<>();

  void observe(GossipEvent event) {
    switch (event) {
      case GossipEvent.LinkOpened e ->
          links.put(
              e.link(), new GossipEvent.LinkClosed(e.link(), e.peer(), "this node has stopped"));
      case GossipEvent.LinkClosed e -> links.remove(e.link());
      case GossipEvent.MemberAlive e -> addMember(e.peer());
      case GossipEvent.MemberDead e -> addMember(e.peer());
      case GossipEvent.MemberForgotten e -> members.remove(e.peer());
      case GossipEvent.IdentityLearned e ->
          identities.put(
              e.peer(), new GossipEvent.IdentityPurged(e.peer(), GossipEvent.PurgeCause.UNUSED));
      case GossipEvent.IdentityPurged e -> identities.remove(e.peer());
      case GossipEvent.ChannelConfigured e ->
          channels.put(e.channel(), new GossipEvent.ChannelPeers(e.channel(), 0));
      case GossipEvent.ChannelLeft e -> channels.remove(e.channel());
      default -> {}
    }
  }

  private void addMember(PkiId peer) {
    members.put(
        peer, new GossipEvent.MemberForgotten(peer, GossipEvent.ForgetCause.IDENTITY_PURGED));
  }

  List<GossipEvent> toList() {
    return Stream.of(links.values(), channels.values(), members.values(), identities.values())
        .flatMap(Collection::stream)
        .toList();
  }
}
