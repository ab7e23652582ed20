// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.memory;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.InlineListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a node's most recent events in order, and counts all events by type. This class is
 * thread-safe.
 */
@InternalApi
public final class RecordingMetrics implements InlineListener {
  /** The number of events that are kept by default. */
  public static final int DEFAULT_CAPACITY = 10_000;

  private final int capacity;
  private final Object lock = new Object();
  private final Deque<GossipEvent> newest = new ArrayDeque<>();
  private final Map<Class<? extends GossipEvent>, Long> counts = new LinkedHashMap<>();

  /** Creates a recorder that keeps the last {@value #DEFAULT_CAPACITY} events. */
  public RecordingMetrics() {
    this(DEFAULT_CAPACITY);
  }

  /**
   * Creates a recorder that keeps the last {@code capacity} events.
   *
   * @throws IllegalArgumentException if {@code capacity} is not positive
   */
  public RecordingMetrics(int capacity) {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity " + capacity + " is not positive");
    }
    this.capacity = capacity;
  }

  @Override
  public void on(GossipEvent event) {
    synchronized (lock) {
      if (newest.size() == capacity) {
        newest.removeFirst();
      }
      newest.addLast(event);
      counts.merge(event.getClass(), 1L, Long::sum);
    }
  }

  /** Returns the retained events, oldest first. */
  public List<GossipEvent> events() {
    synchronized (lock) {
      return List.copyOf(newest);
    }
  }

  /** Returns the retained events of one type, oldest first. */
  public <E extends GossipEvent> List<E> events(Class<E> kind) {
    return events().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /**
   * Returns the total number of events of one type, including those that are no longer retained.
   */
  public long count(Class<? extends GossipEvent> kind) {
    synchronized (lock) {
      return counts.getOrDefault(kind, 0L);
    }
  }

  /** Removes all events and counts. */
  public void clear() {
    synchronized (lock) {
      newest.clear();
      counts.clear();
    }
  }
}
