// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.participation.ParticipationStore;
import java.util.List;

/** Remembers the last command for a single channel. */
public final class MemoryParticipationStore implements ParticipationStore {
  public List<JoinBlock> blocks = List.of();
  public LastCommand last = LastCommand.NONE;

  @Override
  public Contents scan() {
    return new Contents(blocks, List.of());
  }

  @Override
  public LastCommand lastCommand(ChannelId channel) {
    return last;
  }

  @Override
  public void recordJoin(JoinBlock block) {
    blocks = List.of(block);
    last = LastCommand.JOIN;
  }

  @Override
  public void recordLeave(ChannelId channel) {
    blocks = List.of();
    last = LastCommand.LEAVE;
  }
}
