// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockReports;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.id.ChannelId;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The state and services that the components that fetch a channel's blocks share. Only {@code
 * ChannelBlocks} adds blocks to this state or removes them.
 */
public record BlockContext(
    ChannelId channel,
    BlockSettings settings,
    NodeServices<BlockTimer> services,
    BlockPeers peers,
    DeliveredBlocks delivered,
    PendingBlocks pending,
    BlockStore store,
    BlockGate gate,
    Supplier<BlockExtension> attached) {

  /** Returns the interval at which old blocks expire and gaps are checked. */
  public Duration sweepInterval() {
    return settings.pull().pullInterval();
  }

  /** Returns the reporter of this channel's block events. */
  public BlockReports reports() {
    return new BlockReports(channel, services);
  }

  /**
   * Returns the extension, which is attached last, after the other components have been created.
   */
  public BlockExtension extension() {
    return attached.get();
  }
}
