// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.pull;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.TagRules;

/**
 * The kind of items that a pull engine exchanges.
 *
 * @param type the item type, either blocks or identities
 * @param channel the channel that the blocks belong to, or {@link ChannelId#NONE} for identities
 */
@InternalApi
public record PullTopic(PullType type, ChannelId channel) {

  /** The topic for the identities of all peers. */
  public static final PullTopic IDENTITIES = new PullTopic(PullType.IDENTITY, ChannelId.NONE);

  /** Returns the topic for a channel's blocks. */
  public static PullTopic blocksOf(ChannelId channel) {
    return new PullTopic(PullType.BLOCK, channel);
  }

  /**
   * Creates a message for this topic. The nonce of the pull exchange appears only in the content,
   * not in the enclosing message (wire §2.5).
   */
  public GossipMessage message(Content.Pull content) {
    return new GossipMessage(0, channel, TagRules.tagFor(content), content);
  }
}
