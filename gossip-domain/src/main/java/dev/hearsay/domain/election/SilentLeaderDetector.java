// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.PkiId;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the leaders that do not pass their blocks on, as Fabric's with BFT ordering: new blocks
 * exist since such a leader was first heard, and nobody has pushed one to this node.
 */
final class SilentLeaderDetector {

  /** So many pushes are hardly ever lost one after another. */
  private static final int BLOCKS = 10;

  /** The newest height when each leader was first heard since the last push. */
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

  /** Whether too many blocks have appeared without a push since the leader declared itself. */
  boolean contains(PkiId leader, BlockProgress now) {
    return now.newest() - heard.getOrDefault(leader, now.newest()) >= BLOCKS;
  }

  /**
   * A follower has waited again. If it still lacks blocks that others had the last time, it is
   * catching up, and cannot use what is pushed.
   */
  void waited(BlockProgress now) {
    if (isBelow(now.height(), newest)) {
      heard.clear();
    }
    newest = now.newest();
  }
}
