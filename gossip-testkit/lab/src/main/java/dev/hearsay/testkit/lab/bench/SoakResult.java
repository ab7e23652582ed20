// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import dev.hearsay.testkit.lab.load.DeliveryReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of a soak test.
 *
 * @param samples the memory usage after the warm-up and after each later period
 */
record SoakResult(List<Sample> samples, DeliveryReport deliveries) implements Benchmark.Result {

  /** The growth that still counts as flat, because the JIT compiler also needs memory. */
  private static final int MAX_GROWTH_PERCENT = 25;

  private static final int MEGABYTE = 1_000_000;

  /**
   * The memory usage of the process after some blocks have been published.
   *
   * @param rssPeakBytes the peak resident memory so far, or 0 if the system does not report it
   * @param heapBytes the committed size of the heap
   */
  record Sample(long publishedBytes, long rssPeakBytes, long heapBytes) {

    private long memoryBytes() {
      return rssPeakBytes > 0 ? rssPeakBytes : heapBytes;
    }

    @Override
    public String toString() {
      return "after %s MB of blocks: peak resident memory %s MB, heap %s MB"
          .formatted(publishedBytes / MEGABYTE, rssPeakBytes / MEGABYTE, heapBytes / MEGABYTE);
    }
  }

  private long growthPercent() {
    long peak = samples.stream().mapToLong(Sample::memoryBytes).max().orElseThrow();
    return 100 * peak / samples.getFirst().memoryBytes() - 100;
  }

  @Override
  public boolean goalMet() {
    return growthPercent() <= MAX_GROWTH_PERCENT && deliveries.isExact();
  }

  @Override
  public String summary() {
    return "memory grew by %s%% after the warm-up (limit: %s%%); %s of %s deliveries, %s duplicates"
        .formatted(
            growthPercent(),
            MAX_GROWTH_PERCENT,
            deliveries.deliveries(),
            deliveries.expected(),
            deliveries.duplicates());
  }

  @Override
  public Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("goalMet", goalMet());
    json.put("growthPercent", growthPercent());
    json.put("deliveries", deliveries.deliveries());
    json.put("expectedDeliveries", deliveries.expected());
    json.put("duplicateDeliveries", deliveries.duplicates());
    json.put("publishedBytes", samples.stream().map(Sample::publishedBytes).toList());
    json.put("rssPeakBytes", samples.stream().map(Sample::rssPeakBytes).toList());
    json.put("heapCommittedBytes", samples.stream().map(Sample::heapBytes).toList());
    return json;
  }
}
