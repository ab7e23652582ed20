// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.participation;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.channel.ChannelManager.ChannelInfo;
import java.util.Optional;

/** A node that can join and leave channels. It does not remember them across restarts. */
public interface ChannelHost {

  /** Returns a channel that the node has been given and has not been told to leave. */
  Optional<ChannelInfo> find(ChannelId channel);

  /**
   * Checks that a block does not contradict the stored blocks of a channel that the node is in. The
   * default implementation is for a node that stores no blocks.
   *
   * @throws SetupException if it does
   */
  default void requireSameChain(JoinBlock block) {}

  /**
   * Joins a channel that {@link #find} does not return.
   *
   * @throws SetupException if the channel cannot be joined; other channels are not affected
   */
  void join(JoinBlock start);

  /**
   * Leaves a channel and keeps its stored data. Does nothing if {@link #find} does not return it.
   */
  void leave(ChannelId channel);
}
