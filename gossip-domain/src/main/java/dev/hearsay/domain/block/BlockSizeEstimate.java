// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

/** The size of recent blocks. It follows a larger block immediately, and smaller ones slowly. */
final class BlockSizeEstimate {

  private static final int DECAY = 16;

  private int bytes;

  void add(int blockBytes) {
    bytes = Math.max(blockBytes, bytes - bytes / DECAY);
  }

  /** The size in bytes; 0 before the first block. */
  int bytes() {
    return bytes;
  }
}
