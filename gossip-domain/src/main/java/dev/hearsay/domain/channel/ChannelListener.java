// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockEvent;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.trust.VerifiedMessage;

/**
 * Callbacks from channels to the node, on the node loop, after the state of the channel has
 * changed.
 *
 * <p>{@code NodeEvents} implements it.
 */
@InternalApi
public interface ChannelListener {

  /**
   * A pushed StateInfo or a leadership message was verified and is new.
   *
   * @param from the peer that sent it
   */
  void delivered(ChannelId channel, VerifiedMessage message, PkiId from, Now now);

  /** Something happened to blocks of a channel. */
  void onBlocks(ChannelId channel, BlockEvent event, Now now);

  /** A configuration was applied: its anchor peers are to be connected to. */
  void configured(ChannelConfig config, Now now);

  /**
   * This node has left a channel, and peers had time to learn of it: its organizations need not be
   * trusted any more for this channel. Not called if it was joined again meanwhile.
   */
  void released(ChannelId channel, Now now);

  /** A message was rejected because the identity of its author is unknown. It may be pulled. */
  void unknownAuthor(PkiId author, Now now);
}
