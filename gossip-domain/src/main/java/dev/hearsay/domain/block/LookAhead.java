// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;

/**
 * How many blocks, from the lowest missing one on, are fetched at a time. A subscriber that reads
 * in order must keep the others until the lowest one comes, so they are limited in count and bytes.
 */
@InternalApi
public final class LookAhead {

  /** The largest number of blocks. */
  public static final int MAX_BLOCKS = 100;

  /** The largest size of these blocks, unless a single one is larger. */
  public static final int MAX_BYTES = 16 * 1024 * 1024;

  private final BlockSizeEstimate size = new BlockSizeEstimate();

  LookAhead() {}

  /** A block of this size was delivered. */
  void delivered(int bytes) {
    size.add(bytes);
  }

  /** Whether a block was delivered, so that their size is known. */
  boolean isSizeKnown() {
    return size.bytes() != 0;
  }

  /** The likely size of a missing block; 0 if it is not known. */
  int blockBytes() {
    return size.bytes();
  }

  /** The number of blocks; at least one. */
  int blocks() {
    return blocksUpTo(MAX_BLOCKS);
  }

  /** How many blocks fit into {@link #MAX_BYTES}: at least one, and at most {@code limit}. */
  int blocksUpTo(int limit) {
    return Math.clamp(MAX_BYTES / Math.max(size.bytes(), 1), 1, limit);
  }
}
