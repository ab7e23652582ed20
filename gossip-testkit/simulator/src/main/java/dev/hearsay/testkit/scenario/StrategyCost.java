// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.routing.FabricPush;
import dev.hearsay.domain.routing.PrefixTreePush;
import dev.hearsay.domain.time.SlowLink;

/**
 * Upper bounds on a strategy's cost of spreading one block in one organization when there are no
 * faults. The bounds follow from the strategy's design and include a margin for the copies that
 * members pull when a pushed block does not reach them. A custom strategy is allowed to cost as
 * much as flooding.
 *
 * @param copies the total number of copies that all members send
 * @param busiestCopies the number of copies that the busiest member sends
 * @param spreadTime the time until the last copy arrives, in units of T, the time to send one copy
 */
record StrategyCost(double copies, double busiestCopies, double spreadTime) {

  /** One copy, plus the overhead of splitting the block into parts and sending some parts again. */
  private static final double SPLIT_COPIES = 1.5;

  private static final int TREE_COPIES_PER_MEMBER = 2;
  private static final int TREE_COPIES_OF_ROOT = 12;
  private static final int PULLED_COPIES = 1;

  /**
   * Returns the cost of a block of {@code bytes} bytes in an organization with {@code members}
   * members.
   */
  static StrategyCost of(ScenarioSettings settings, int members, int bytes) {
    String strategy = settings.nodes().strategy();
    int publishers = settings.blocks().publishers();
    int fanOut = settings.node().push().propagatePeerNum();
    int others = members - 1;
    if (strategy.equals(PrefixTreePush.NAME) && bytes >= SlowLink.LARGE_BYTES) {
      double each = SPLIT_COPIES * publishers;
      return new StrategyCost(each * others, each, 3 * each);
    }
    return switch (strategy) {
      case PrefixTreePush.NAME, PrefixTreePush.WHOLE_BLOCKS_NAME ->
          whole(members, TREE_COPIES_PER_MEMBER * publishers, TREE_COPIES_OF_ROOT);
      case FabricPush.NAME -> whole(members, fanOut, fanOut);
      default -> whole(members, others, others);
    };
  }

  /**
   * Returns the cost of sending blocks without splitting them. Each member must receive the whole
   * block before forwarding it, so the transfer times of the hops add up.
   */
  private static StrategyCost whole(int members, int meanFanOut, int largestFanOut) {
    int others = members - 1;
    int hops = Integer.SIZE - Integer.numberOfLeadingZeros(others);
    double busiest = Math.min(others, largestFanOut) + PULLED_COPIES;
    double copies = (double) members * Math.min(others, meanFanOut) + others * PULLED_COPIES;
    return new StrategyCost(copies, busiest, 2 * busiest + 3 * hops);
  }
}
