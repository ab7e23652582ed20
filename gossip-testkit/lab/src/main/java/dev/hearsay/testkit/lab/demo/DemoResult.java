// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.lab.load.DeliveryReport;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of a demo. Scripts depend on the names of the JSON fields.
 *
 * @param nodes the number of nodes
 * @param orgs the number of organizations
 * @param transport the name of the transport
 * @param membershipMillis the time from the start of the last node until all nodes had discovered
 *     each other, or null if they never did
 * @param deliveries the block deliveries
 * @param complete whether all blocks were published
 * @param cost the resource usage and rejections
 */
public record DemoResult(
    int nodes,
    int orgs,
    String transport,
    @Nullable Long membershipMillis,
    DeliveryReport deliveries,
    boolean complete,
    Cost cost) {

  /**
   * The resource usage and rejections of all nodes.
   *
   * @param dials the number of connection attempts
   * @param rejections the number of rejections by reason
   * @param rssPeakBytes the peak resident memory, or 0 if unknown
   * @param idle the CPU time of the idle network in seconds per minute, or null if it was not
   *     measured
   */
  public record Cost(
      long dials, Map<Rejection, Long> rejections, long rssPeakBytes, @Nullable Double idle) {}

  /**
   * Returns whether all nodes discovered each other, all blocks were published, and every node
   * received every block exactly once.
   */
  public boolean goalMet() {
    return membershipMillis != null && complete && deliveries.isExact();
  }

  /** Returns the JSON fields in output order. */
  public Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("nodes", nodes);
    json.put("orgs", orgs);
    json.put("transport", transport);
    json.put("converged", membershipMillis != null);
    json.put("membershipMillis", membershipMillis);
    json.putAll(deliveries.toJson());
    json.put("rejections", byName(new TreeMap<>(cost.rejections())));
    json.put("dials", cost.dials());
    json.put("rssPeakBytes", cost.rssPeakBytes());
    if (cost.idle() != null) {
      json.put("idleCpuSecondsPerMinute", cost.idle());
    }
    return json;
  }
}
