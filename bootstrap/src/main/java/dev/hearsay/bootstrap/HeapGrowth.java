// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap;

import dev.hearsay.platform.Threads;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.concurrent.TimeUnit;
import javax.management.NotificationEmitter;

/**
 * Keeps the serial collector's old generation in proportion to the live data.
 *
 * <p>Blocks that a node keeps for a while, such as small blocks and all blocks of a node without a
 * ledger, are promoted to the old generation before they become garbage. In Java 25, the serial
 * collector does not collect the old generation until it has expanded to the maximum heap size, and
 * no JVM option changes that. The maximum cannot be lowered, because it determines the largest
 * block that a node accepts. This class therefore requests a full collection whenever the old
 * generation has grown by half, and by at least 64 MiB. Other collectors size their heaps
 * themselves and are left alone.
 */
final class HeapGrowth {
  private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

  /** The minimum growth between full collections, which keeps them rare while little is live. */
  private static final long MIN_GROWTH_BYTES = 64 << 20;

  private final MemoryPoolMXBean old;

  private HeapGrowth(MemoryPoolMXBean old) {
    this.old = old;
  }

  /**
   * Limits the growth of this JVM's heap. Call this once. The limit takes effect after a second, so
   * that loading the management classes does not delay startup or short commands.
   */
  static void limitSoon() {
    var _ = Threads.timer("startup").schedule(() -> limit(), 1, TimeUnit.SECONDS);
  }

  /** Limits the growth of this JVM's heap from now on. */
  static void limit() {
    ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals(SERIAL_OLD_GENERATION))
        .forEach(pool -> new HeapGrowth(pool).start());
  }

  private void start() {
    NotificationEmitter thresholds = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
    thresholds.addNotificationListener((notification, handback) -> collect(), null, null);
    // This reports every full collection, including those that the JVM starts when the heap is
    // full.
    old.setCollectionUsageThreshold(1);
    setThreshold();
  }

  private void collect() {
    // isUsageThresholdExceeded() can remain true for a moment after a collection.
    if (old.getUsage().getUsed() >= old.getUsageThreshold()) {
      System.gc();
    }
    setThreshold();
  }

  private void setThreshold() {
    long live = old.getCollectionUsage().getUsed();
    long threshold = live + Math.max(live / 2, MIN_GROWTH_BYTES);
    old.setUsageThreshold(Math.min(threshold, old.getUsage().getMax()));
  }
}
