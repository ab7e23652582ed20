// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of blocks in a network.
 *
 * @param published the number of different blocks
 * @param expected the number of deliveries if each node receives each block that it has not
 *     published itself
 * @param deliveries how many of these have happened
 * @param duplicates how often a node received a block again
 * @param pulled how many deliveries were pulled
 * @param latencies how long they took
 */
public record DeliveryReport(
    long published,
    long expected,
    long deliveries,
    long duplicates,
    long pulled,
    Latencies latencies) {

  /**
   * Times since the publication.
   *
   * @param all of all deliveries
   * @param pushed of deliveries that were pushed
   * @param lastNode of blocks that reached every node, until they reached the last one
   * @param lastNodePushOnly the same for blocks that no node had to pull
   */
  public record Latencies(
      LatencyPercentiles all,
      LatencyPercentiles pushed,
      LatencyPercentiles lastNode,
      LatencyPercentiles lastNodePushOnly) {}

  /** Whether every node has received every block exactly once. */
  public boolean isExact() {
    return deliveries == expected && duplicates == 0;
  }

  /** The JSON fields, in their order. Scripts depend on their names. */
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
