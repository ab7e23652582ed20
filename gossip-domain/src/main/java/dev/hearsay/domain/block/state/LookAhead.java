// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

import dev.hearsay.domain.block.BlockMemory;

/**
 * Limits how many blocks are fetched at a time, starting at the lowest missing block. A subscriber
 * that reads in order must buffer the other blocks until the lowest one arrives, so both the number
 * of blocks and their total size are limited.
 */
public final class LookAhead {

  /** The maximum number of blocks. */
  public static final int MAX_BLOCKS = 100;

  /** The maximum total size of the blocks, in bytes. A single block may exceed it. */
  public static final int MAX_BYTES = 16 * 1024 * 1024;

  /**
   * Enough for a full batch of small blocks. With less, a node with a small heap would fetch only a
   * few blocks per round trip. See {@code RecoveryScenario.HUNG_DISK_WITH_SMALL_HEAP}.
   */
  public static final int MIN_BYTES = 1024 * 1024;

  private final BlockSizeEstimate size = new BlockSizeEstimate();
  private final BlockMemory memory;
  private boolean isOneBlock;
  private boolean isInterrupted;

  LookAhead(BlockMemory memory) {
    this.memory = memory;
  }

  /** Sets whether blocks are fetched one at a time, whatever their size. */
  void restrictToOneBlock(boolean isRestricted) {
    isOneBlock = isRestricted;
  }

  /**
   * Records that a link closed while blocks were expected on it. The response may have been too
   * large, so blocks are fetched one at a time until the next block is delivered.
   */
  public void interrupted() {
    isInterrupted = true;
  }

  /** Returns how many of the blocks that a peer offers may be tracked. */
  public long offers() {
    return memory.offersPerChannel();
  }

  /** Records the size of a delivered block. */
  public void delivered(int bytes) {
    isInterrupted = false;
    size.add(bytes);
  }

  /**
   * Returns whether a block size estimate is available, which is true once a block has been
   * delivered.
   */
  public boolean isSizeKnown() {
    return size.bytes() != 0;
  }

  /** Returns the estimated size of a missing block, or 0 if it is unknown. */
  public int blockBytes() {
    return size.bytes();
  }

  /** Returns the number of blocks to fetch at a time, which is at least one. */
  public int blocks() {
    return blocksUpTo(MAX_BLOCKS);
  }

  /**
   * Returns how many blocks fit in {@link #MAX_BYTES} and can be verified together, but at least 1
   * and at most {@code limit}.
   */
  public int blocksUpTo(int limit) {
    long bytes = Math.clamp(memory.fetchedAtOnce(), MIN_BYTES, MAX_BYTES);
    return isOneBlock || isInterrupted
        ? 1
        : Math.clamp(bytes / Math.max(size.bytes(), 1), 1, limit);
  }
}
