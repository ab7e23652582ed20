// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.bench;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Measures heap usage after garbage collection in each part of a measurement, to show whether heap
 * usage grows.
 *
 * <p>The first and last values are exact, because each is taken after a full collection that this
 * class requests. In between, the monitor listens for the JVM's own collections. It takes the
 * lowest value in each part, because a minor collection leaves garbage in the old generation.
 *
 * <p>The monitor is used by a single thread, but notifications arrive on another thread.
 */
final class HeapMonitor implements AutoCloseable {
  private static final long NOTHING = Long.MAX_VALUE;

  private final NotificationListener listener = this::collected;
  private final List<String> pools =
      ResourceMeter.heapPools().stream().map(MemoryPoolMXBean::getName).toList();
  private final AtomicLongArray lowest;
  private final AtomicInteger part = new AtomicInteger();
  private final long start;

  private HeapMonitor(int parts) {
    lowest = new AtomicLongArray(LongStream.generate(() -> NOTHING).limit(parts).toArray());
    start = live();
    emitters().forEach(emitter -> emitter.addNotificationListener(listener, null, null));
  }

  /**
   * Runs a garbage collection and starts listening.
   *
   * @param parts the number of parts in the measurement
   */
  static HeapMonitor start(int parts) {
    return new HeapMonitor(parts);
  }

  private static List<NotificationEmitter> emitters() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(NotificationEmitter.class::isInstance)
        .map(NotificationEmitter.class::cast)
        .toList();
  }

  /** Returns the heap usage after a full collection. */
  private static long live() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private void collected(Notification notification, Object handback) {
    if (notification
            .getType()
            .equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)
        && notification.getUserData() instanceof CompositeData data) {
      GcInfo info = GarbageCollectionNotificationInfo.from(data).getGcInfo();
      collected(sum(info.getMemoryUsageAfterGc()));
    }
  }

  private long sum(Map<String, MemoryUsage> usage) {
    return usage.entrySet().stream()
        .filter(pool -> pools.contains(pool.getKey()))
        .mapToLong(pool -> pool.getValue().getUsed())
        .sum();
  }

  /** Records that {@code bytes} were in use after a collection. */
  void collected(long bytes) {
    lowest.accumulateAndGet(part.get(), bytes, Math::min);
  }

  /** Returns the lowest value in a part, or {@link Long#MAX_VALUE} if there was no collection. */
  long lowest(int number) {
    return lowest.get(number);
  }

  /** Starts a part of the measurement. Parts are numbered from 0. */
  void enter(int number) {
    part.set(number);
  }

  /**
   * Runs another garbage collection and stops listening.
   *
   * @return the bytes in use at the start, in each part and at the end; a part without a collection
   *     repeats the previous value
   */
  List<Long> end() {
    close();
    long[] series = new long[lowest.length() + 2];
    series[0] = start;
    for (int i = 0; i < lowest.length(); i++) {
      series[i + 1] = lowest(i) == NOTHING ? series[i] : lowest(i);
    }
    series[series.length - 1] = live();
    return LongStream.of(series).boxed().toList();
  }

  @Override
  public void close() {
    for (NotificationEmitter emitter : emitters()) {
      try {
        emitter.removeNotificationListener(listener);
      } catch (ListenerNotFoundException alreadyRemoved) {
        // The monitor was already closed.
      }
    }
  }
}
