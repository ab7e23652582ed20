// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.InternalApi;
import java.time.Duration;
import java.util.List;

/**
 * The percentiles of a set of latencies. All values are zero if the set is empty.
 *
 * @param p50 the median
 * @param p90 the 90th percentile
 * @param p99 the 99th percentile
 * @param max the maximum
 */
public record LatencySummary(Duration p50, Duration p90, Duration p99, Duration max) {

  /** Summarizes latencies, which may be in any order. */
  @InternalApi
  public static LatencySummary of(List<Duration> latencies) {
    List<Duration> sorted = latencies.stream().sorted().toList();
    return new LatencySummary(
        percentile(sorted, 50),
        percentile(sorted, 90),
        percentile(sorted, 99),
        percentile(sorted, 100));
  }

  /**
   * Summarizes how long each block took to reach the last node. Only blocks that reached every node
   * are included.
   */
  static LatencySummary ofLastNodes(List<ScenarioReport.Propagation> blocks) {
    return of(
        blocks.stream()
            .filter(block -> block.isComplete() && !block.arrivals().isEmpty())
            .map(ScenarioReport.Propagation::lastArrival)
            .toList());
  }

  private static Duration percentile(List<Duration> sorted, int percent) {
    int rank = Math.ceilDiv(sorted.size() * percent, 100);
    return sorted.isEmpty() ? Duration.ZERO : sorted.get(rank - 1);
  }
}
