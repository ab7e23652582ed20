// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.node;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.channel.ChannelState;
import dev.hearsay.domain.connection.Connections;
import dev.hearsay.domain.time.Now;

/** Passes the limits that follow from the size of the heap to the components that hold data. */
final class LimitMemory {
  private final BlockFetches blockFetches;
  private final Connections connections;
  private final ChannelState channels;
  private final Subscribers subscribers;

  LimitMemory(
      BlockFetches blockFetches,
      Connections connections,
      ChannelState channels,
      Subscribers subscribers) {
    this.blockFetches = blockFetches;
    this.connections = connections;
    this.channels = channels;
    this.subscribers = subscribers;
  }

  void to(Command.LimitMemory limits, Now now) {
    blockFetches.limitResponses(limits.responseBytes());
    connections.limitQueuedBlocks(limits.unsentBytes());
    channels.limitStateInfos(limits.stateInfoBytes());
    subscribers.limit(limits.unreadBytes(), now);
  }
}
