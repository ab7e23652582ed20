// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a node knows at one moment, as people get to see it: on the live map, in the table of the
 * demo, and from the admin interface. Immutable.
 *
 * @param self the node
 * @param alive the members that it considers alive, in its order
 * @param dead those that it considers dead, likewise
 * @param links the number of its open links to authenticated peers
 * @param heights the ledger heights that it publishes, unsigned, in the channels that it is in
 */
public record NodeSummary(
    PkiId self, Set<PkiId> alive, Set<PkiId> dead, int links, Map<ChannelId, Long> heights) {

  /** What a node thinks of a peer. */
  public enum Opinion {
    /** The peer is the node itself. */
    SELF,
    /** It is a living member. */
    ALIVE,
    /** It is a dead member. */
    DEAD,
    /** The node has not heard of it, or has forgotten it. */
    UNKNOWN
  }

  /** Keeps unmodifiable copies with the same order. */
  public NodeSummary {
    alive = Collections.unmodifiableSet(new LinkedHashSet<>(alive));
    dead = Collections.unmodifiableSet(new LinkedHashSet<>(dead));
    heights = Collections.unmodifiableMap(new LinkedHashMap<>(heights));
  }

  /** Sums up the view of a node. */
  public static NodeSummary of(NodeView view) {
    Map<ChannelId, Long> heights = new LinkedHashMap<>();
    for (ChannelView channel : view.channels()) {
      if (!channel.left()) {
        heights.put(channel.channel(), channel.ledgerHeight());
      }
    }
    return new NodeSummary(
        view.self().pkiId(), ids(view.alive()), ids(view.dead()), view.links(), heights);
  }

  private static Set<PkiId> ids(List<NetworkMember> members) {
    return members.stream()
        .map(NetworkMember::pkiId)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** What the node thinks of {@code peer}. */
  public Opinion opinionOf(PkiId peer) {
    if (peer.equals(self)) {
      return Opinion.SELF;
    }
    if (alive.contains(peer)) {
      return Opinion.ALIVE;
    }
    return dead.contains(peer) ? Opinion.DEAD : Opinion.UNKNOWN;
  }

  /** The height that the node publishes in a channel; 0 if it is not in it. */
  public long height(ChannelId channel) {
    return heights.getOrDefault(channel, 0L);
  }
}
