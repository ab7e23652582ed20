// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.routing;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import java.util.List;

/**
 * A message to be pushed to a few peers.
 *
 * @param signed the message and its original bytes
 * @param from the peer that sent the message, or {@link PkiId#NONE} if it originated at this node
 */
public record OutgoingMessage(SignedMessage signed, PkiId from) {

  /** Returns the message's content. */
  public Content content() {
    return signed.content();
  }

  /** Returns the message's channel, or {@link ChannelId#NONE} if it does not specify one. */
  public ChannelId channel() {
    return signed.message().channel();
  }

  /** Returns whether the message originated at this node. */
  public boolean isOwn() {
    return from.isNone();
  }

  /**
   * Returns whether the member may receive the message. A message is never returned to its sender.
   */
  boolean isFor(NetworkMember member) {
    return !member.pkiId().equals(from);
  }

  /**
   * Returns one copy for each of the {@code targets}, except for the peer that sent the message.
   */
  public List<PeerMessage> copiesFor(List<NetworkMember> targets) {
    return targets.stream()
        .filter(this::isFor)
        .map(target -> new PeerMessage(target, signed))
        .toList();
  }
}
