// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.id.ChannelId;

/**
 * A decoded message.
 *
 * @param nonce the number that correlates a request with its response or acknowledgment. A
 *     StateInfo request needs no such number, so it uses this field for the fingerprint of the
 *     StateInfo messages that the sender already has. The value is 0 if the field is unused
 * @param channel the message's channel, or {@link ChannelId#NONE} if the message does not specify
 *     one
 * @param tag the tag that determines which peers may receive the message
 * @param content the content
 */
public record GossipMessage(long nonce, ChannelId channel, Tag tag, Content content) {

  /** Creates a message with no channel or nonce, using the tag that its content requires. */
  public static GossipMessage of(Content content) {
    return of(0, content);
  }

  /** Creates a message with no channel, using the tag that its content requires. */
  public static GossipMessage of(long nonce, Content content) {
    return new GossipMessage(nonce, ChannelId.NONE, TagRules.tagFor(content), content);
  }
}
