// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.testkit.lab.load.DeliveryReport.Latencies;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Aggregates block deliveries. Memory use does not depend on the number of deliveries, because
 * latencies are counted in buckets. A bucket is one microsecond wide for latencies below one
 * second, and one millisecond wide for longer ones. This class is not thread-safe.
 */
final class DeliverySums {
  private static final long MICRO = TimeUnit.MICROSECONDS.toNanos(1);
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final NavigableMap<Long, Long> all = new TreeMap<>();
  private final NavigableMap<Long, Long> pushed = new TreeMap<>();
  private final NavigableMap<Long, Long> lastNode = new TreeMap<>();
  private final NavigableMap<Long, Long> lastNodePushOnly = new TreeMap<>();
  private long published;
  private long expected;
  private long deliveries;
  private long duplicates;
  private long pulled;

  DeliverySums() {}

  /** Creates a copy of {@code other}. */
  DeliverySums(DeliverySums other) {
    all.putAll(other.all);
    pushed.putAll(other.pushed);
    lastNode.putAll(other.lastNode);
    lastNodePushOnly.putAll(other.lastNodePushOnly);
    published = other.published;
    expected = other.expected;
    deliveries = other.deliveries;
    duplicates = other.duplicates;
    pulled = other.pulled;
  }

  void discardLatencies() {
    List.of(all, pushed, lastNode, lastNodePushOnly).forEach(NavigableMap::clear);
  }

  /**
   * The arrival of a block at one node.
   *
   * @param nanos the time since the block was published
   * @param count the number of times that the block was delivered
   */
  record Delivery(long nanos, boolean wasPulled, int count) {}

  /** Adds a block that {@code receivers} nodes should have received. */
  void add(int receivers, List<Delivery> arrived) {
    published++;
    expected += receivers;
    deliveries += arrived.size();
    for (Delivery delivery : arrived) {
      duplicates += delivery.count() - 1;
      count(delivery.nanos(), all);
      if (delivery.wasPulled()) {
        pulled++;
      } else {
        count(delivery.nanos(), pushed);
      }
    }
    long slowest = arrived.stream().mapToLong(Delivery::nanos).max().orElse(-1);
    if (arrived.size() == receivers && slowest >= 0) {
      count(slowest, lastNode);
      if (arrived.stream().noneMatch(Delivery::wasPulled)) {
        count(slowest, lastNodePushOnly);
      }
    }
  }

  /**
   * Records that a node pulled a block that had already been recorded as missing. The latency of
   * this delivery is unknown.
   */
  void pulledLate() {
    deliveries++;
    pulled++;
  }

  /** Returns whether every expected delivery has happened. */
  boolean isComplete() {
    return deliveries == expected;
  }

  private static void count(long nanos, NavigableMap<Long, Long> times) {
    long unit = nanos < SECOND ? MICRO : MILLI;
    times.merge((nanos + unit / 2) / unit * unit, 1L, Long::sum);
  }

  DeliveryReport report() {
    return new DeliveryReport(
        published,
        expected,
        deliveries,
        duplicates,
        pulled,
        new Latencies(
            LatencyPercentiles.of(all),
            LatencyPercentiles.of(pushed),
            LatencyPercentiles.of(lastNode),
            LatencyPercentiles.of(lastNodePushOnly)));
  }
}
