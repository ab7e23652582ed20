// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.election;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.PkiId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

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

  /** The leaders that have been found silent since this node last began to wait as a follower. */
  private final Set<PkiId> ignored = new HashSet<>();

  private long pushed;
  private long newest;

  /** Records a leadership declaration, and returns whether the leader is silent. */
  boolean recordDeclaration(PkiId leader, BlockProgress now) {
    if (now.pushed() != pushed) {
      pushed = now.pushed();
      heard.clear();
    }
    if (now.newest() - heard.computeIfAbsent(leader, first -> now.newest()) < BLOCKS) {
      return false;
    }
    ignored.add(leader);
    return true;
  }

  /**
   * Records that this node proposes itself, and forgets the leaders that have stopped declaring. If
   * such a leader returns, the blocks that appeared in its absence do not count against it.
   */
  void onProposal() {
    heard.keySet().retainAll(ignored);
  }

  /** Records that this node, as a follower, begins to wait for a leadership declaration. */
  void onWaitStarted() {
    ignored.clear();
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
