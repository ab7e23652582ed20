// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.SequencedCollection;
import java.util.function.ToIntFunction;

/**
 * A buffer of the most recently added blocks, limited by count and by total size. The oldest blocks
 * are evicted first, but the newest block is always kept, regardless of its size. Not thread-safe.
 *
 * @param <B> the type that holds a block and any associated data
 */
public final class LastBlocks<B> {
  private final int maxBlocks;
  private final long maxBytes;
  private final ToIntFunction<B> size;
  private final Deque<B> blocks = new ArrayDeque<>();
  private long bytes;

  /**
   * Creates an empty buffer.
   *
   * @param size a function that returns a block's size in bytes
   */
  public LastBlocks(int maxBlocks, long maxBytes, ToIntFunction<B> size) {
    this.maxBlocks = maxBlocks;
    this.maxBytes = maxBytes;
    this.size = size;
  }

  /** Adds the next block. */
  public void add(B block) {
    blocks.addLast(block);
    bytes += size.applyAsInt(block);
    while (blocks.size() > 1 && (blocks.size() > maxBlocks || bytes > maxBytes)) {
      bytes -= size.applyAsInt(blocks.removeFirst());
    }
  }

  /** Returns a live view of the retained blocks, oldest first. */
  public SequencedCollection<B> all() {
    return Collections.unmodifiableSequencedCollection(blocks);
  }
}
