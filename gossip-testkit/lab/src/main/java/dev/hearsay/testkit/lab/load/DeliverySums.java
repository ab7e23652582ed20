// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.load;

import dev.hearsay.testkit.lab.load.DeliveryReport.Latencies;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Adds up the deliveries of blocks. Its memory does not depend on their number: times are counted
 * by microseconds, and from one second on by milliseconds. Not thread-safe.
 */
final class DeliverySums {
  private static final long MICRO = TimeUnit.MICROSECONDS.toNanos(1);
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final SortedMap<Long, Long> all;
  private final SortedMap<Long, Long> pushed;
  private final SortedMap<Long, Long> lastNode;
  private final SortedMap<Long, Long> lastNodePushOnly;
  private long published;
  private long expected;
  private long deliveries;
  private long duplicates;
  private long pulled;

  /** No blocks. */
  DeliverySums() {
    all = new TreeMap<>();
    pushed = new TreeMap<>();
    lastNode = new TreeMap<>();
    lastNodePushOnly = new TreeMap<>();
  }

  /** A copy. */
  DeliverySums(DeliverySums other) {
    all = new TreeMap<>(other.all);
    pushed = new TreeMap<>(other.pushed);
    lastNode = new TreeMap<>(other.lastNode);
    lastNodePushOnly = new TreeMap<>(other.lastNodePushOnly);
    published = other.published;
    expected = other.expected;
    deliveries = other.deliveries;
    duplicates = other.duplicates;
    pulled = other.pulled;
  }

  /** The deliveries of one block. */
  final class Block {
    private long slowest = -1;
    private boolean everywhere = true;
    private boolean pushOnly = true;

    /** A node should receive it, and has not. */
    void missing() {
      expected++;
      everywhere = false;
    }

    /**
     * A node has received it.
     *
     * @param nanos the time since its publication
     * @param count how often it was delivered
     */
    void delivered(long nanos, boolean wasPulled, int count) {
      expected++;
      deliveries++;
      duplicates += count - 1;
      pulled += wasPulled ? 1 : 0;
      count(nanos, all);
      if (!wasPulled) {
        count(nanos, pushed);
      }
      slowest = Math.max(slowest, nanos);
      pushOnly &= !wasPulled;
    }

    /** All its deliveries are added. */
    void end() {
      if (everywhere && slowest >= 0) {
        count(slowest, lastNode);
        if (pushOnly) {
          count(slowest, lastNodePushOnly);
        }
      }
    }
  }

  /** Begins with the next block. */
  Block next() {
    published++;
    return new Block();
  }

  /**
   * A node has pulled a block after that was added as missing. The time that it took is not known.
   */
  void pulledLate() {
    deliveries++;
    pulled++;
  }

  /** Whether each node has received what it should. */
  boolean isComplete() {
    return deliveries == expected;
  }

  private static void count(long nanos, SortedMap<Long, Long> times) {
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
