// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.state;

/**
 * An estimate of the size of recent blocks. It rises immediately after a larger block and decays
 * slowly after smaller ones.
 */
public final class BlockSizeEstimate {

  private static final int DECAY = 16;

  private int bytes;

  public void add(int blockBytes) {
    bytes = Math.max(blockBytes, bytes - bytes / DECAY);
  }

  /** Returns the estimated size in bytes, or 0 before the first block. */
  public int bytes() {
    return bytes;
  }
}
