// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.participation;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;

/**
 * The port through which a node remembers the last join or leave command for each channel. {@link
 * #scan} returns the blocks of the recorded joins. Calls are not concurrent.
 *
 * <p>A command is durable once it has been recorded. After a crash during a call, the store holds
 * either the previous command or the new one.
 */
public interface ParticipationStore extends JoinBlockSource {

  /** The last command that an operator gave for a channel. */
  enum LastCommand {
    NONE,
    JOIN,
    LEAVE
  }

  /** Returns the last command that was recorded for a channel. */
  LastCommand lastCommand(ChannelId channel);

  /**
   * Records that the node joined a channel with a block.
   *
   * @throws SetupException if the command cannot be stored
   */
  void recordJoin(JoinBlock block);

  /**
   * Records that the node left a channel.
   *
   * @throws SetupException if the command cannot be stored
   */
  void recordLeave(ChannelId channel);
}
