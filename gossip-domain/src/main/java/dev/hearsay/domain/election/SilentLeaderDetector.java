// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.PkiId;
import java.util.HashMap;
import java.util.Map;

/**
 * A detector for leaders that do not forward the blocks they fetch. For example, a Fabric peer
 * behaves this way when it is the leader in a channel with BFT ordering. A leader is considered
 * silent if new blocks have appeared since this node first heard from the leader, but no peer has
 * pushed any of those blocks to this node.
 */
final class SilentLeaderDetector {

  /**
   * The number of new blocks that must appear, without any being pushed to this node, before a
   * leader is considered silent. It is very unlikely that this many consecutive pushes would be
   * lost.
   */
  private static final int BLOCKS = 10;

  /**
   * For each leader, the greatest known ledger height at the time of its first declaration. The map
   * is cleared when a pushed block arrives, so only declarations since the last push are
   * considered.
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
   * Returns whether too many blocks have appeared since the leader's declaration without any being
   * pushed to this node.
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
