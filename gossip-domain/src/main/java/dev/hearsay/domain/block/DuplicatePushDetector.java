// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

/**
 * Notices that others push the same blocks as well, by the copies that peers push of blocks which
 * this node has already.
 *
 * <p>With one publisher there are none in the {@link dev.hearsay.domain.routing.PrefixTree}. There
 * are some if several members publish each block, or if peers outside of the tree push it.
 */
final class DuplicatePushDetector {

  /** About how many of the last blocks count. */
  private static final int BLOCKS = 16;

  /**
   * With two or three publishers, a tree brings less than one further copy; if all members publish,
   * Fabric's push brings three.
   */
  private static final double MANY = 1.5;

  private double recent;

  /** A peer pushes a block that this node has already. */
  void add() {
    recent++;
  }

  /** A new block has come, so older copies count less. */
  void nextBlock() {
    recent -= recent / BLOCKS;
  }

  /** Whether there were more than three for two blocks lately. */
  boolean areMany() {
    return recent > MANY * BLOCKS;
  }
}
