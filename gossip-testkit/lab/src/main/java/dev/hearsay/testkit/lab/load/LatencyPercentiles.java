// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The percentiles of a set of measured latencies. */
public final class LatencyPercentiles {
  private static final double NANOS_PER_MILLI = 1e6;

  /** The distinct latencies in ascending order. */
  private final long[] nanos;

  /** For each distinct latency, the number of measurements less than or equal to it. */
  private final long[] ranks;

  private LatencyPercentiles(long[] nanos, long[] ranks) {
    this.nanos = nanos;
    this.ranks = ranks;
  }

  /** Computes the percentiles from a map of latencies in nanoseconds to their counts. */
  public static LatencyPercentiles of(SortedMap<Long, Long> counts) {
    long[] ranks = counts.values().stream().mapToLong(Long::longValue).toArray();
    Arrays.parallelPrefix(ranks, Long::sum);
    return new LatencyPercentiles(
        counts.keySet().stream().mapToLong(Long::longValue).toArray(), ranks);
  }

  /** Returns the number of measurements. */
  public long count() {
    return ranks.length == 0 ? 0 : ranks[ranks.length - 1];
  }

  /**
   * Returns the smallest measured latency that is greater than or equal to {@code percent} percent
   * of all measurements. The result is in milliseconds, rounded to three decimal places.
   *
   * @param percent the percentile, greater than 0 and at most 100
   * @throws IllegalStateException if nothing was measured
   */
  public double millis(double percent) {
    if (count() == 0) {
      throw new IllegalStateException("nothing was measured; check count() first");
    }
    long rank = Math.max((long) Math.ceil(percent / 100 * count()), 1);
    int found = Arrays.binarySearch(ranks, rank);
    // If the rank falls between two entries, use the higher one.
    long time = nanos[found < 0 ? -found - 1 : found];
    return Math.round(time / NANOS_PER_MILLI * 1e3) / 1e3;
  }

  /**
   * Returns p50, p90, p99 and the maximum in milliseconds. The values are null if nothing was
   * measured.
   */
  public Map<String, @Nullable Double> toJson() {
    Map<String, @Nullable Double> json = new LinkedHashMap<>();
    json.put("p50", orNull(50));
    json.put("p90", orNull(90));
    json.put("p99", orNull(99));
    json.put("max", orNull(100));
    return json;
  }

  private @Nullable Double orNull(double percent) {
    return count() == 0 ? null : (Double) millis(percent);
  }
}
