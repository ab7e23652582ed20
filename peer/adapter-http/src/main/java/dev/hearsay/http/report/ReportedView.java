// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.http.report;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.EnumText;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A node's members and heights according to its events. The node updates its own view only after it
 * has reported the events, so a map that started from that view could miss a change. Thread-safe.
 */
final class ReportedView {
  private static final int MAX_CHANNELS = 10_000;

  final Map<PkiId, Member> members = new ConcurrentHashMap<>();
  final Map<PkiId, OrgId> organizations = new ConcurrentHashMap<>();
  final Map<ChannelId, Long> heights =
      Collections.synchronizedMap(BoundedCollections.map(MAX_CHANNELS));

  record Member(Endpoint endpoint, boolean isAlive, String reason) {}

  void apply(GossipEvent event) {
    switch (event) {
      case GossipEvent.MemberAlive(var peer, var endpoint, var cause) ->
          members.put(peer, new Member(endpoint, /* isAlive= */ true, EnumText.of(cause)));
      case GossipEvent.MemberDead(var peer, var endpoint, var cause) ->
          members.put(peer, new Member(endpoint, /* isAlive= */ false, EnumText.of(cause)));
      case GossipEvent.MemberForgotten gone -> members.remove(gone.peer());
      case GossipEvent.IdentityLearned(var peer, var org) -> organizations.put(peer, org);
      case GossipEvent.IdentityPurged purged -> organizations.remove(purged.peer());
      case GossipEvent.LedgerHeight(var channel, long height) -> heights.put(channel, height);
      default -> {}
    }
  }
}
