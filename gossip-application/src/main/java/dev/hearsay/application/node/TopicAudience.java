// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.discovery.MembershipView;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.identity.IdentityMapper;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.HeartbeatFlags;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which peers may take part in a topic: the readers of its channel, or the local
 * organization if it has no channel. Owned by the node loop.
 */
final class TopicAudience {
  private static final int MAX_EARLY_SENDERS = 1_000;

  private final ChannelState channels;
  private final MembershipView members;
  private final IdentityMapper identities;

  /** The peers whose first message has overtaken the heartbeat that advertises their topics. */
  private final Set<PkiId> earlySenders = BoundedCollections.set(MAX_EARLY_SENDERS);

  TopicAudience(ChannelState channels, MembershipView members, IdentityMapper identities) {
    this.channels = channels;
    this.members = members;
    this.identities = identities;
  }

  /** Returns whether a topic has a channel that this node is not in. */
  boolean hasLeft(ChannelId channel) {
    return !channel.isNone() && !channels.isJoined(channel);
  }

  /** Returns whether a peer may send messages to a topic. */
  boolean admits(ValidatedIdentity sender, ChannelId channel) {
    return channel.isNone()
        ? isLocal(sender)
        : readersOf(channel).stream().anyMatch(reader -> reader.pkiId().equals(sender.pkiId()));
  }

  /**
   * Returns the live peers that may receive a topic's messages, and that have topics.
   *
   * @param only the one peer to consider, or {@link PkiId#NONE} for all peers
   */
  Map<ValidatedIdentity, PeerAddress> recipients(ChannelId channel, PkiId only) {
    Map<ValidatedIdentity, PeerAddress> recipients = new LinkedHashMap<>();
    for (NetworkMember candidate : channel.isNone() ? members.alive() : readersOf(channel)) {
      PkiId id = candidate.pkiId();
      if ((only.isNone() || only.equals(id)) && hasTopics(id)) {
        identities
            .peek(id)
            .filter(known -> !channel.isNone() || isLocal(known))
            .ifPresent(known -> recipients.put(known, candidate.address()));
      }
    }
    return recipients;
  }

  /** Records that a peer has sent a message, so that a handler's reply reaches the peer. */
  void heardFrom(PkiId sender) {
    if (!hasTopics(sender)) {
      earlySenders.add(sender);
    }
  }

  private boolean hasTopics(PkiId peer) {
    if (channels.signals(peer, HeartbeatFlags.HAS_TOPICS)) {
      earlySenders.remove(peer);
      return true;
    }
    return earlySenders.contains(peer);
  }

  private List<NetworkMember> readersOf(ChannelId channel) {
    return channels.view(channel).orElseThrow().peers().stream().map(ChannelPeer::member).toList();
  }

  private boolean isLocal(ValidatedIdentity peer) {
    return peer.org().equals(identities.self().org());
  }
}
