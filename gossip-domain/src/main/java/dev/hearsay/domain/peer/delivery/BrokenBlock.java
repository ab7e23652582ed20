// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.time.Progress;
import java.util.HashMap;
import java.util.Map;

/**
 * The downloads of one block that ended with a lost connection. One break is an accident. Repeated
 * breaks may mean that a proxy limits the size or lifetime of connections, so that the block never
 * arrives, although every new connection appears to work.
 */
final class BrokenBlock {

  /** The breaks of one orderer, and the most bytes that were reported before one of them. */
  private record Breaks(long count, long farthest) {
    Breaks plus(Breaks more) {
      return new Breaks(count + more.count, Math.max(farthest, more.farthest));
    }
  }

  private final Map<Endpoint, Breaks> breaks = new HashMap<>();
  private long number;

  /**
   * Records that a download broke off. A break in another block starts a new count.
   *
   * @return whether the block has broken off before
   */
  boolean brokeOff(long block, Endpoint orderer, long bytes) {
    if (block != number) {
      number = block;
      breaks.clear();
    }
    breaks.merge(orderer, new Breaks(1, bytes), Breaks::plus);
    return count() > 1;
  }

  /**
   * Records that an orderer is unavailable, for example because it is restarting. That explains its
   * breaks, so they no longer count.
   */
  void unavailable(Endpoint orderer) {
    breaks.remove(orderer);
  }

  /**
   * Returns whether a download is expected to break off too, because it has not passed its
   * orderer's farthest break. Two breaks are not enough evidence, since a load balancer hides the
   * restarts of its orderers. A break can be up to one {@linkplain Progress#STEP_BYTES step} beyond
   * the last progress report.
   */
  boolean isLikelyToBreak(long block, Endpoint orderer, long bytes) {
    Breaks earlier = breaks.get(orderer);
    return block == number
        && count() > 2
        && earlier != null
        && bytes < earlier.farthest() + Progress.STEP_BYTES;
  }

  private long count() {
    return breaks.values().stream().mapToLong(Breaks::count).sum();
  }
}
