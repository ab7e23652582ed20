// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.PkiId;
import java.util.HashMap;
import java.util.Map;

/**
 * A detector for leaders that do not forward their blocks, such as a Fabric peer that is the leader
 * in a channel with BFT ordering. A leader is considered silent if new blocks have appeared since
 * this node first heard from the leader, but no peer has pushed any of those blocks to this node.
 */
final class SilentLeaderDetector {

  /**
   * The number of blocks without a push after which a leader is considered silent. It is very
   * unlikely for this many consecutive pushes to be lost.
   */
  private static final int BLOCKS = 10;

  /**
   * The greatest known ledger height at the time of each leader's first declaration. A pushed block
   * resets the map, so only declarations since the last push count.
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
   * Records that this node, as a follower, has finished a period of waiting for a leadership
   * declaration. If the node still lacks blocks that its peers already had at the end of the
   * previous period, it is catching up and cannot use pushed blocks. In that case, detection starts
   * over.
   */
  void onWaitEnded(BlockProgress now) {
    if (isBelow(now.height(), newest)) {
      heard.clear();
    }
    newest = now.newest();
  }
}
