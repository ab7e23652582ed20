// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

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

  /** The most bytes that were reported before a break, by orderer. */
  private final Map<Endpoint, Long> farthestBreaks = new HashMap<>();

  private long number;
  private long breaks;

  /** Records that a download broke off. A break in another block starts a new count. */
  void brokeOff(long block, Endpoint orderer, long bytes) {
    if (block != number) {
      number = block;
      breaks = 0;
      farthestBreaks.clear();
    }
    breaks++;
    farthestBreaks.merge(orderer, bytes, Math::max);
  }

  /**
   * Records that an orderer is unavailable, for example because it is restarting. That explains its
   * breaks, so there is no reason to doubt its next download.
   */
  void unavailable(Endpoint orderer) {
    farthestBreaks.remove(orderer);
  }

  /**
   * Returns whether a block has broken off more than once, and a download from the given orderer
   * has not passed that orderer's farthest break. A break can be up to one {@linkplain
   * Progress#STEP_BYTES step} beyond the last progress report.
   */
  boolean keepsBreaking(long block, Endpoint orderer, long bytes) {
    Long farthest = farthestBreaks.get(orderer);
    return block == number
        && breaks > 1
        && farthest != null
        && bytes < farthest + Progress.STEP_BYTES;
  }
}
