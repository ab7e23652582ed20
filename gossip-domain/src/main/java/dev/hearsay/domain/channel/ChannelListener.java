// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;

/**
 * Callbacks from channels to the node. They run on the node loop, after the channel's state has
 * changed.
 *
 * <p>Implemented by {@code NodeEvents}.
 */
@InternalApi
public interface ChannelListener {

  /**
   * Called when a new StateInfo or leadership message has arrived by push and been verified.
   *
   * @param from the peer that sent the message
   */
  void delivered(ChannelId channel, VerifiedMessage message, PkiId from, Now now);

  /** Called for each block event in a channel. */
  void onBlocks(ChannelId channel, BlockEvent event, Now now);

  /**
   * Called when this node has left a channel and peers have had time to notice. From then on, the
   * node no longer needs to trust any organization on account of this channel. Not called if the
   * node has rejoined the channel in the meantime.
   */
  void released(ChannelId channel, Now now);

  /**
   * Called when a message is rejected because its author's identity is unknown, so that the node
   * can pull the identity.
   */
  void unknownAuthor(PkiId author, Now now);
}
