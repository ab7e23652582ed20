// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.connection.ConnectionSettings;

/**
 * How much of the heap a node uses for blocks. Every limit in bytes gets a share of the heap as its
 * upper bound, so that a node in a small container keeps less instead of running out of memory.
 * With the default settings nothing changes from 1 GiB on.
 *
 * @param heapBytes the maximum size of the heap
 */
@InternalApi
public record HeapLimits(long heapBytes) {

  /** The heap of this process. */
  public static HeapLimits ofThisProcess() {
    return new HeapLimits(Runtime.getRuntime().maxMemory());
  }

  /** The bytes of the blocks that all channels together store for other peers. */
  long storedBlocks() {
    return heapBytes / 8;
  }

  /**
   * The size of the largest block: on its way through the node there are several copies of it.
   *
   * @param configured the limit if the heap permits it
   */
  public int largestBlock(int configured) {
    return atMost(10, configured);
  }

  /**
   * The size of the largest message that is received. It can contain several blocks.
   *
   * @param configured the limit if the heap permits it
   */
  public int largestMessage(int configured) {
    return atMost(4, configured);
  }

  /** The settings with lower limits where the heap requires it. */
  NodeSettings applyTo(NodeSettings settings) {
    return settings
        .with(limited(settings.connections()))
        .with(settings.channels().withBlocks(limited(settings.channels().blocks())))
        .with(limited(settings.service()));
  }

  /** The queues of each peer, and what arrives before it is handled. */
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

  /** The blocks in verification, and the largest block. */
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

  /** What publishers and subscribers hold back. */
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
