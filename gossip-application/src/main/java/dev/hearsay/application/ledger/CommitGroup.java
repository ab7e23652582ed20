// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayList;
import java.util.List;

/**
 * The blocks that were appended since the last force. They share the cost of the next force, and
 * are reported to the node only afterward. Not thread-safe.
 */
@InternalApi
public final class CommitGroup {

  /** The maximum number of deliveries to apply before a force. */
  public static final int MAX_DELIVERIES = 256;

  private final List<Runnable> whenDurable = new ArrayList<>();
  private boolean nodeLacksHeight;

  /**
   * Records a block, or the start of a range, that the node has delivered. A number below the
   * ledger height means that the node does not know the height, for example because it has just
   * rejoined the channel.
   */
  public void delivered(long number, long height) {
    nodeLacksHeight |= isBelow(number, height);
  }

  /** Adds a block that was appended. The action runs when the block is durable. */
  public void appended(Runnable action) {
    whenDurable.add(action);
  }

  /**
   * Forces the appended blocks, if there are any, and starts the next group.
   *
   * @return whether the height must be reported to the node
   */
  public boolean finish(Runnable force) {
    boolean hasGrown = !whenDurable.isEmpty();
    if (hasGrown) {
      force.run();
      whenDurable.forEach(Runnable::run);
      whenDurable.clear();
    }
    boolean reports = hasGrown || nodeLacksHeight;
    nodeLacksHeight = false;
    return reports;
  }
}
