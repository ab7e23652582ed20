// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.channel.ChannelListener;
import dev.hearsay.domain.discovery.DiscoveryListener;
import dev.hearsay.domain.event.GossipEvent.PurgeCause;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.identity.IdentityListener;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;

/** Dispatches discovery, identity, channel and subscriber events to the affected components. */
final class NodeEvents implements DiscoveryListener, IdentityListener, ChannelListener {

  private final NodeComponents components;

  NodeEvents(NodeComponents components) {
    this.components = components;
  }

  // ---- Discovery

  @Override
  public void membersChanged(Now now) {
    components.channels.membersChanged(now);
    components.leaders.releaseDead();
  }

  @Override
  public void forgotten(PkiId member, Now now) {
    components.channels.memberForgotten(member, now);
  }

  @Override
  public void unknownAuthor(PkiId author, PkiId sender, Now now) {
    components.certStore.requestFrom(sender, author, now);
  }

  // ---- Identities

  @Override
  public void purged(PkiId peer, PurgeCause cause, Now now) {
    components.verifications.forget(peer);
    components.connections.invalidatePendingHandshakes();
    components.certStore.remove(peer);
    components.discovery.purge(peer, now);
    components.channels.memberForgotten(peer, now);
    components.connections.disconnect(peer, "identity " + cause, now);
  }

  // ---- Channels

  @Override
  public void delivered(ChannelId channel, VerifiedMessage message, PkiId from, Now now) {
    components.subscribers.delivered(new ChannelMessage(channel, message.signed()), now);
  }

  @Override
  public void onBlocks(ChannelId channel, BlockEvent event, Now now) {
    components.subscribers.onBlocks(channel, event, now);
  }

  @Override
  public void released(ChannelId channel, Now now) {
    components.leave.endTrustUnlessJoined(channel, now);
  }

  @Override
  public void unknownAuthor(PkiId author, Now now) {
    components.certStore.requestSoon(author, now);
  }

  // ---- Subscribers

  void admissionChanged(Now now) {
    components.subscribe.admissionChanged(now);
  }
}
