// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.SequencedCollection;
import java.util.function.ToIntFunction;

/**
 * The blocks that were added last, limited in number and in bytes. The oldest ones are dropped; the
 * last one always stays, however large. Not thread-safe.
 *
 * @param <B> a block, with whatever its owner knows of it
 */
@InternalApi
public final class LastBlocks<B> {
  private final int maxBlocks;
  private final long maxBytes;
  private final ToIntFunction<B> size;
  private final Deque<B> blocks = new ArrayDeque<>();
  private long bytes;

  /**
   * No blocks yet.
   *
   * @param size returns the bytes of a block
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

  /** The blocks that are left, the oldest first; a view that follows later changes. */
  public SequencedCollection<B> all() {
    return Collections.unmodifiableSequencedCollection(blocks);
  }
}
