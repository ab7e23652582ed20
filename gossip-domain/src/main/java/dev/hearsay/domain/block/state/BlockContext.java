// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.block.BlockPeers;
import dev.hearsay.domain.block.BlockReports;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.block.BlockTimer;
import dev.hearsay.domain.connection.NodeServices;
import dev.hearsay.domain.id.ChannelId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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

  private static final int SWEEPS_PER_LIFETIME = 100;

  /**
   * Returns the interval at which old blocks expire and gaps are checked. Raising only the time to
   * live or only the pull interval does not lengthen it.
   */
  public Duration sweepInterval() {
    return Collections.min(
        List.of(
            settings.pull().pullInterval(), settings.store().ttl().dividedBy(SWEEPS_PER_LIFETIME)));
  }

  /** Returns the context of the components that fetch skipped blocks. */
  public BlockContext withoutSkips() {
    return new BlockContext(
        channel, settings, services, peers, gate.received(), pending, store, gate, attached);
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
