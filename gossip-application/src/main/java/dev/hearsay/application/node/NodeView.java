// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of a node's state after a step. It is immutable, so any thread may read it.
 *
 * @param self this node, with its latest heartbeat
 * @param org this node's organization
 * @param alive the live members, excluding this node
 * @param dead the members that have been declared dead
 * @param identities all known identities, including this node's own
 * @param channels the channels that the node has joined, including any that it has since left
 * @param links the number of open links to authenticated peers
 * @param stopped whether the node has stopped
 */
public record NodeView(
    NetworkMember self,
    OrgId org,
    List<NetworkMember> alive,
    List<NetworkMember> dead,
    List<ValidatedIdentity> identities,
    List<ChannelView> channels,
    int links,
    boolean stopped) {

  /** Returns a channel, or empty if the node has not joined it or has left it. */
  public Optional<ChannelView> channel(ChannelId name) {
    // A node sorts its channels by name, but a view that is built by hand need not.
    int index = ChannelView.indexIn(channels, name);
    if (index >= 0 && !channels.get(index).left()) {
      return Optional.of(channels.get(index));
    }
    return channels.stream()
        .filter(view -> view.channel().equals(name) && !view.left())
        .findFirst();
  }

  /** Returns the identity of a peer, if known. */
  public Optional<ValidatedIdentity> identityOf(PkiId peer) {
    return identities.stream().filter(known -> known.pkiId().equals(peer)).findFirst();
  }

  /**
   * Returns whether both views contain the same objects, compared by identity rather than equality.
   */
  @SuppressWarnings("ReferenceEquality") // Unchanged parts are the same objects.
  boolean hasSameParts(NodeView other) {
    return alive == other.alive
        && dead == other.dead
        && identities == other.identities
        && channels == other.channels
        && links == other.links
        && stopped == other.stopped
        && self == other.self;
  }
}
