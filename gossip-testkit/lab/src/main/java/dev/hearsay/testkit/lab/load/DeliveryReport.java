// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the block deliveries in a network.
 *
 * @param published the number of distinct blocks
 * @param expected the number of deliveries needed for each node to receive every block that it did
 *     not publish itself
 * @param deliveries how many of the expected deliveries have happened
 * @param duplicates the number of times that a node received a block again
 * @param pulled the number of deliveries by pull
 * @param latencies how long the deliveries took
 */
public record DeliveryReport(
    long published,
    long expected,
    long deliveries,
    long duplicates,
    long pulled,
    Latencies latencies) {

  /**
   * Latencies measured from a block's publication.
   *
   * @param all the latencies of all deliveries
   * @param pushed the latencies of deliveries by push
   * @param lastNode the time to reach the last node, for blocks that reached every node
   * @param lastNodePushOnly like {@code lastNode}, but only for blocks that no node had to pull
   */
  public record Latencies(
      LatencyPercentiles all,
      LatencyPercentiles pushed,
      LatencyPercentiles lastNode,
      LatencyPercentiles lastNodePushOnly) {}

  /** Returns whether every node has received every block exactly once. */
  public boolean isExact() {
    return deliveries == expected && duplicates == 0;
  }

  /** Returns the JSON fields in output order. Scripts depend on the field names. */
  public Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("blocksPublished", published);
    json.put("deliveries", deliveries);
    json.put("expectedDeliveries", expected);
    json.put("duplicateDeliveries", duplicates);
    json.put("pulledDeliveries", pulled);
    json.put("latencyMillis", latencies.all().toJson());
    json.put("pushLatencyMillis", latencies.pushed().toJson());
    return json;
  }
}
