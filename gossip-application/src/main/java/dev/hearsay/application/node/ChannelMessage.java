// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.node;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;

/**
 * A verified message that a channel delivered: a block, a peer's StateInfo, or a leadership
 * message.
 *
 * @param channel the channel, given separately because a StateInfo does not contain the channel's
 *     name
 * @param signed the message with its original bytes
 */
public record ChannelMessage(ChannelId channel, SignedMessage signed) {

  /** Returns the content of the message. */
  public Content content() {
    return signed.content();
  }
}
