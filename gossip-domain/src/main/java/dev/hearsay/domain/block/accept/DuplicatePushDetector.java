// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

/**
 * Detects when several peers are pushing the same blocks. It does so by counting pushes of blocks
 * that this node already has.
 *
 * <p>With a single publisher, the {@link dev.hearsay.domain.routing.PrefixTree} produces no
 * duplicates. Duplicates occur if several members publish the same block, or if peers outside the
 * tree push blocks.
 */
final class DuplicatePushDetector {

  /** The approximate number of recent blocks that the moving average covers. */
  private static final int BLOCKS = 16;

  /**
   * The threshold, in duplicates per block. With two or three publishers, the tree produces less
   * than one duplicate per block. If all members publish, Fabric's push produces three.
   */
  private static final double MANY = 1.5;

  private double recent;

  /** Records a push of a block that this node already has. */
  void add() {
    recent++;
  }

  /** Records a new block, which reduces the weight of earlier duplicates. */
  void nextBlock() {
    recent -= recent / BLOCKS;
  }

  /** Returns whether recent blocks averaged more than 1.5 duplicates each. */
  boolean areMany() {
    return recent > MANY * BLOCKS;
  }
}
