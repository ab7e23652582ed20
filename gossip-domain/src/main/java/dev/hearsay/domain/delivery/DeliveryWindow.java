// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import dev.hearsay.domain.InternalApi;

/**
 * Limits how many blocks an orderer may send ahead of the blocks already stored. The limit is the
 * number of blocks that fit in a fixed byte budget, estimated from the size of recent blocks.
 */
@InternalApi
public final class DeliveryWindow {

  private static final int MAX_BLOCKS = 256;
  private static final int MAX_BYTES = 8 << 20;

  /** After a large block, each smaller block reduces the size estimate by {@code 1/DECAY}. */
  private static final int DECAY = 4;

  private int permitted;

  /** The expected size of the next block. The initial value is deliberately large. */
  private int expectedBytes = MAX_BYTES / 4;

  /** Records the arrival of a block. */
  public void received(int bytes) {
    permitted--;
    expectedBytes = Math.max(bytes, expectedBytes - expectedBytes / DECAY);
  }

  /**
   * Allows the orderer to send as many additional blocks as fit in the window, and returns that
   * number.
   */
  public int take() {
    return take(MAX_BYTES);
  }

  /** Works like {@link #take()} with a window of at most the given size, but at least one block. */
  public int take(long maxBytes) {
    int limit =
        Math.clamp(Math.min(MAX_BYTES, maxBytes) / Math.max(expectedBytes, 1), 1, MAX_BLOCKS);
    int more = Math.max(limit - permitted, 0);
    permitted += more;
    return more;
  }
}
