// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.PkiId;
import java.util.HashMap;
import java.util.Map;

/**
 * A detector for leaders that do not forward their blocks, such as Fabric leaders with BFT
 * ordering. A leader is considered silent if new blocks have appeared since it was first heard
 * from, but no peer has pushed any of them to this node.
 */
final class SilentLeaderDetector {

  /**
   * The number of blocks without a push after which a leader is considered silent. It is very
   * unlikely for this many consecutive pushes to be lost.
   */
  private static final int BLOCKS = 10;

  /**
   * For each leader, the greatest known height when that leader was first heard from after the last
   * push.
   */
  private final Map<PkiId, Long> heard = new HashMap<>();

  private long pushed;
  private long newest;

  /** Records a leadership declaration. */
  void recordDeclaration(PkiId leader, BlockProgress now) {
    if (now.pushed() != pushed) {
      pushed = now.pushed();
      heard.clear();
    }
    heard.putIfAbsent(leader, now.newest());
  }

  /**
   * Returns whether too many blocks have appeared without a push since the leader declared itself.
   */
  boolean contains(PkiId leader, BlockProgress now) {
    return now.newest() - heard.getOrDefault(leader, now.newest()) >= BLOCKS;
  }

  /**
   * Records the end of a follower's wait. If the node is still missing blocks that its peers had
   * after the previous wait, it is catching up and cannot use pushed blocks, so detection starts
   * over.
   */
  void onWaitEnded(BlockProgress now) {
    if (isBelow(now.height(), newest)) {
      heard.clear();
    }
    newest = now.newest();
  }
}
