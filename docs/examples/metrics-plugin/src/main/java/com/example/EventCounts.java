// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts a node's events by type. */
public final class EventCounts implements GossipMetrics, EventCountsMXBean {
  private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

  @Override
  public void on(GossipEvent event) {
    String kind = event.getClass().getSimpleName();
    counts.computeIfAbsent(kind, first -> new LongAdder()).increment();
  }

  @Override
  public Map<String, Long> getCounts() {
    Map<String, Long> sums = new TreeMap<>();
    counts.forEach((kind, count) -> sums.put(kind, count.sum()));
    return sums;
  }
}
