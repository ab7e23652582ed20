// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.ledger;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayList;
import java.util.List;

/**
 * The blocks that were appended since the ledger was last forced to disk. They share the cost of
 * the next force operation, and are reported to the node only after it completes. Not thread-safe.
 */
@InternalApi
public final class CommitGroup {

  /** The maximum number of deliveries to apply before the ledger is forced to disk. */
  public static final int MAX_DELIVERIES = 256;

  private final List<Runnable> whenDurable = new ArrayList<>();
  private boolean nodeLacksHeight;

  /**
   * Records that the node has delivered the block with the given number, or has reported a range of
   * blocks that starts at that number. A number below the ledger height means that the node does
   * not know the height, for example because it has just rejoined the channel.
   */
  public void delivered(long number, long height) {
    nodeLacksHeight |= isBelow(number, height);
  }

  /** Adds a block that was appended. The action runs when the block is durable. */
  public void appended(Runnable action) {
    whenDurable.add(action);
  }

  /**
   * Forces the appended blocks to disk, if there are any, and starts the next group.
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
