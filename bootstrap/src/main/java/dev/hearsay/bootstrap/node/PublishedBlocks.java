// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.application.peer.LastBlocks;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.crypto.block.BlockHeadline;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;

/**
 * The blocks that this process published most recently. When the process replaces its node, these
 * blocks might not have reached any other peer yet, so the new node publishes them again.
 * Thread-safe.
 */
final class PublishedBlocks {
  private static final int MAX_BLOCKS = 10;
  private static final long MAX_BYTES = 8 << 20;

  private final LastBlocks<Published> blocks =
      new LastBlocks<>(MAX_BLOCKS, MAX_BYTES, published -> published.block().length());

  private record Published(ChannelId channel, long number, Bytes block) {}

  /**
   * Adds a block, and then evicts the oldest blocks if there are too many. The newest block is
   * always kept.
   */
  synchronized void add(ChannelId channel, Bytes block) {
    long number = BlockHeadline.of(block, BlockLink.UNKNOWN).orElseThrow().number();
    blocks.add(new Published(channel, number, block));
  }

  /** Republishes the blocks through a node. A peer that already has a block drops the duplicate. */
  synchronized void republish(GossipService service) {
    for (Published block : blocks.all()) {
      var ignored = service.gossipBlock(block.channel(), block.number(), block.block());
    }
  }
}
