// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import dev.hearsay.application.service.CommitService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.peer.LastBlocks;

/**
 * The blocks that this process published most recently. When the process replaces its node, these
 * blocks might not have reached any other peer yet, so the new node publishes them again.
 * Thread-safe.
 */
public final class PublishedBlocks {
  private static final int MAX_BLOCKS = 10;
  private static final long MAX_BYTES = 8 << 20;

  private final LastBlocks<Published> blocks =
      new LastBlocks<>(MAX_BLOCKS, MAX_BYTES, published -> published.block().length());

  private final BlockFormat format;

  private record Published(ChannelId channel, long number, Bytes block) {}

  /** Creates an empty list for blocks of the given format. */
  public PublishedBlocks(BlockFormat format) {
    this.format = format;
  }

  /**
   * Adds a block, and then evicts the oldest blocks if there are too many. The newest block is
   * always kept.
   */
  public synchronized void add(ChannelId channel, Bytes block) {
    long number = format.summarize(block).orElseThrow().number();
    blocks.add(new Published(channel, number, block));
  }

  /** Republishes the blocks through a node. A peer that already has a block drops the duplicate. */
  public synchronized void republish(CommitService service) {
    for (Published block : blocks.all()) {
      var _ =
          service.gossipBlock(block.channel(), block.number(), block.block(), /* accepted= */ null);
    }
  }
}
