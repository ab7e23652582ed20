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
 * An immutable snapshot of a node's state for display on the live map, in the demo's table, and in
 * the admin API.
 *
 * @param self the node
 * @param alive the members that the node considers alive, in the order in which the node lists them
 * @param dead the members that the node considers dead, in the order in which the node lists them
 * @param links the number of open links to authenticated peers
 * @param heights the unsigned ledger height that the node advertises in each of its channels
 */
public record NodeSummary(
    PkiId self, Set<PkiId> alive, Set<PkiId> dead, int links, Map<ChannelId, Long> heights) {

  /** The state of a peer as seen by a node. */
  public enum Opinion {
    /** The peer is the node itself. */
    SELF,
    /** The peer is a live member. */
    ALIVE,
    /** The peer is a member that has been declared dead. */
    DEAD,
    /** The node has never heard of the peer, or has forgotten it. */
    UNKNOWN
  }

  /** Makes unmodifiable copies of the collections, preserving their order. */
  public NodeSummary {
    alive = Collections.unmodifiableSet(new LinkedHashSet<>(alive));
    dead = Collections.unmodifiableSet(new LinkedHashSet<>(dead));
    heights = Collections.unmodifiableMap(new LinkedHashMap<>(heights));
  }

  /** Summarizes a node's view. */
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

  /** Returns the state of {@code peer} as seen by the node. */
  public Opinion opinionOf(PkiId peer) {
    if (peer.equals(self)) {
      return Opinion.SELF;
    }
    if (alive.contains(peer)) {
      return Opinion.ALIVE;
    }
    return dead.contains(peer) ? Opinion.DEAD : Opinion.UNKNOWN;
  }

  /** Returns the height that the node advertises in a channel, or 0 if it is not in the channel. */
  public long height(ChannelId channel) {
    return heights.getOrDefault(channel, 0L);
  }
}
