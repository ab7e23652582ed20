// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.TransientStore.Purge;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A memory-bounded queue of the blocks, from all channels, that a transient store has yet to
 * process. Thread-safe.
 */
final class WaitingBlocks {

  /** The approximate memory used by one transaction ID or key hash. */
  private static final int PART_BYTES = 128;

  private final long maxBytes;
  private final Deque<WaitingBlock> blocks = new ArrayDeque<>();

  /** Held by the thread that drains the queue. */
  private final Object taking = new Object();

  private long bytes;

  WaitingBlocks(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * The information that a transient store needs about a block.
   *
   * @param isSkip whether this is only the news that the node has missed the preceding blocks
   */
  record WaitingBlock(
      ChannelId channel, long number, List<String> txIds, List<Purge> purges, boolean isSkip) {

    /**
     * Returns a block with the highest possible number. Processing this block expires all data in
     * the channel.
     */
    static WaitingBlock afterAll(ChannelId channel) {
      return new WaitingBlock(
          channel, BlockNumbers.HIGHEST, List.of(), List.of(), /* isSkip= */ false);
    }

    private long bytes() {
      long keys = purges.stream().mapToLong(purge -> purge.keys().size()).sum();
      return PART_BYTES * (1 + txIds.size() + keys);
    }
  }

  /**
   * Adds a block. If the queue then exceeds its memory limit, all queued blocks are replaced by one
   * placeholder block per channel. Each placeholder expires all of its channel's data.
   */
  synchronized void add(WaitingBlock block) {
    blocks.add(block);
    bytes += block.bytes();
    if (bytes > maxBytes && blocks.size() > 1) {
      List<ChannelId> channels = blocks.stream().map(WaitingBlock::channel).distinct().toList();
      blocks.clear();
      channels.stream().map(WaitingBlock::afterAll).forEach(blocks::add);
      bytes = blocks.stream().mapToLong(WaitingBlock::bytes).sum();
    }
  }

  /**
   * Passes all blocks to {@code action} in order. If the action fails, the block stays at the head
   * of the queue. However, if the action fails because the operation is unsupported, it can never
   * succeed, so the block is removed.
   */
  void forEach(Consumer<WaitingBlock> action) {
    synchronized (taking) {
      for (WaitingBlock next = first(); next != null; next = first()) {
        try {
          action.accept(next);
        } catch (UnsupportedOperationException never) {
          remove(next);
          throw never;
        }
        remove(next);
      }
    }
  }

  synchronized boolean isEmpty() {
    return blocks.isEmpty();
  }

  private synchronized @Nullable WaitingBlock first() {
    return blocks.peekFirst();
  }

  @SuppressWarnings("ReferenceEquality") // The block may have been replaced in the meantime.
  private synchronized void remove(WaitingBlock block) {
    if (blocks.peekFirst() == block) {
      blocks.removeFirst();
      bytes -= block.bytes();
    }
  }
}
