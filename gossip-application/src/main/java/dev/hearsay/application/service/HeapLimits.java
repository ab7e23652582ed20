// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.connection.ConnectionSettings;

/**
 * The limits on how much of the heap a node uses for blocks. Every byte limit is capped at a
 * fraction of the heap, so that a node in a small container buffers less instead of running out of
 * memory. With the default settings, the caps have no effect on heaps of 1 GiB or more.
 *
 * @param heapBytes the maximum size of the heap
 */
@InternalApi
public record HeapLimits(long heapBytes) {

  /** Returns the limits for this process's heap. */
  public static HeapLimits ofThisProcess() {
    return new HeapLimits(Runtime.getRuntime().maxMemory());
  }

  /**
   * Returns the maximum total size of the blocks that the node keeps for other peers, across all
   * channels.
   */
  long storedBlocks() {
    return heapBytes / 8;
  }

  /**
   * Returns the maximum block size, allowing for the several copies of a block that exist as it
   * passes through the node.
   *
   * @param configured the limit to use if the heap is large enough
   */
  public int largestBlock(int configured) {
    return atMost(10, configured);
  }

  /**
   * Returns the maximum size of a received message. A single message can contain several blocks.
   *
   * @param configured the limit to use if the heap is large enough
   */
  public int largestMessage(int configured) {
    return atMost(4, configured);
  }

  /** Returns the settings with their limits lowered as needed to fit the heap. */
  NodeSettings applyTo(NodeSettings settings) {
    return settings
        .with(limited(settings.connections()))
        .with(settings.channels().withBlocks(limited(settings.channels().blocks())))
        .with(limited(settings.service()));
  }

  /** Caps the per-peer send queues and the incoming data that has not been handled yet. */
  private ConnectionSettings limited(ConnectionSettings settings) {
    ConnectionSettings.Lanes lanes = settings.lanes();
    return settings
        .withLinks(
            settings
                .links()
                .with(links -> {
                  links.largeMessageBytes = atMost(64, links.largeMessageBytes);
                  links.readAheadBytes = atMost(16, links.readAheadBytes);
                }))
        .withLanes(
            new ConnectionSettings.Lanes(
                lanes.messages(), atMost(32, lanes.lightBytes()), atMost(16, lanes.blockBytes())));
  }

  /** Caps the blocks under verification and the maximum block size. */
  private BlockSettings limited(BlockSettings settings) {
    BlockSettings.Checks checks = settings.checks();
    return settings.with(limited ->
        limited.checks =
            new BlockSettings.Checks(
                largestBlock(checks.maxBlockBytes()),
                checks.maxNumbers(),
                checks.maxCopies(),
                atMost(16, checks.maxBytes())));
  }

  /** Caps the backlogs of publishers and subscribers. */
  private ServiceSettings limited(ServiceSettings settings) {
    return settings.with(limited -> {
      limited.unpushed = limited(32, settings.unpushed());
      limited.unreadBlocks = limited(8, settings.unreadBlocks());
      limited.unreadMessages = limited(16, settings.unreadMessages());
    });
  }

  private Load limited(int part, Load load) {
    return new Load(load.items(), atMost(part, load.bytes()));
  }

  private long atMost(int part, long bytes) {
    return Math.min(bytes, Math.max(1, heapBytes / part));
  }

  private int atMost(int part, int bytes) {
    return (int) atMost(part, (long) bytes);
  }
}
