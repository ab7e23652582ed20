// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import static dev.hearsay.testkit.lab.load.JsonValues.byName;
import static dev.hearsay.testkit.lab.load.JsonValues.hundredths;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.lab.load.DeliveryReport;
import dev.hearsay.testkit.lab.load.LatencyPercentiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of a measurement.
 *
 * @param options the options of the measurement
 * @param membership how the network formed
 * @param deliveries the deliveries of the measured blocks
 * @param cost the resources that those deliveries used
 * @param publishSeconds the time from the first to the last publication
 * @param rejections the number of rejections during the measurement, by reason
 */
record DisseminationResult(
    DisseminationOptions options,
    Membership membership,
    DeliveryReport deliveries,
    Cost cost,
    double publishSeconds,
    Map<Rejection, Long> rejections)
    implements Benchmark.Result {

  /**
   * Statistics on how the network formed.
   *
   * @param millis the time from the start of the last node until all nodes had discovered each
   *     other
   * @param dials the total number of dials by the end of the measurement
   * @param idle the CPU time of the idle network in seconds per minute, or a negative value if it
   *     was not measured
   */
  record Membership(long millis, long dials, double idle) {}

  /**
   * The resources used to disseminate the blocks.
   *
   * @param usage the resources used until half a second after the last block was published
   * @param heapBytes the heap usage after garbage collection, measured at the start, in each
   *     quarter of the measurement, and at the end
   */
  record Cost(ResourceMeter.Usage usage, List<Long> heapBytes) {}

  /** Returns whether every node received every block exactly once. */
  @Override
  public boolean goalMet() {
    return deliveries.published() == options.workload().blocks() && deliveries.isExact();
  }

  /** Returns a one-line summary of the result. */
  @Override
  public String summary() {
    LatencyPercentiles pushed = deliveries.latencies().pushed();
    String latency =
        pushed.count() == 0
            ? ""
            : String.format(
                Locale.ROOT,
                "; push latency %.1f / %.1f / %.1f ms (p50, p90, p99)",
                pushed.millis(50),
                pushed.millis(90),
                pushed.millis(99));
    return String.format(
        Locale.ROOT,
        "%d of %d deliveries, %d pulled, %d duplicates%s; %.1f s of CPU time in %.1f s",
        deliveries.deliveries(),
        deliveries.expected(),
        deliveries.pulled(),
        deliveries.duplicates(),
        latency,
        cost.usage().cpuSeconds(),
        cost.usage().wallSeconds());
  }

  /** Returns the JSON fields in output order. */
  @Override
  public Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("nodes", options.nodes);
    json.put("orgs", options.network.orgs());
    json.put("transport", options.network.transport());
    json.put("crypto", options.network.crypto());
    json.put("converged", true);
    json.put("membershipMillis", membership.millis());
    json.putAll(deliveries.toJson());
    json.put("rejections", new TreeMap<>(byName(rejections)));
    json.put("strategy", options.network.strategy().name());
    json.put("stoppedMember", options.stoppedMember);
    json.put("blockSize", options.workload().blockBytes());
    json.put("clients", options.clients.count);
    json.put("rate", options.workload().perSecond());
    json.put("lastNodeMillis", deliveries.latencies().lastNode().toJson());
    json.put("lastNodePushOnlyMillis", deliveries.latencies().lastNodePushOnly().toJson());
    json.put("blocksPerSecond", blocksPerSecond());
    putResources(json);
    return json;
  }

  /** Returns the publication rate, or null if only one block was published. */
  private @Nullable Double blocksPerSecond() {
    return publishSeconds > 0
        ? (Double) hundredths((deliveries.published() - 1) / publishSeconds)
        : null;
  }

  private void putResources(Map<String, @Nullable Object> json) {
    ResourceMeter.Usage usage = cost.usage();
    json.put("cpuSeconds", hundredths(usage.cpuSeconds()));
    json.put("wallSeconds", hundredths(usage.wallSeconds()));
    json.put("blockCopiesSent", usage.blockCopies());
    json.put("bytesSent", usage.bytesSent());
    json.put("signatureVerifications", usage.signatures());
    json.put("dials", usage.dials());
    json.put("dialsSinceStart", membership.dials());
    json.put("linksPerNode", hundredths(usage.linksPerNode()));
    json.put("heapPeakBytes", usage.heapPeakBytes());
    json.put("heapAfterGcBytes", cost.heapBytes());
    json.put("rssPeakBytes", usage.rssPeakBytes());
    if (membership.idle() >= 0) {
      json.put("idleCpuSecondsPerMinute", hundredths(membership.idle()));
    }
  }
}
