// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import dev.hearsay.domain.id.PkiId;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts members by state. It tracks each member's state, because the event for a forgotten member
 * does not say whether the member was alive or dead. Members beyond {@link #MAX_MEMBERS} are not
 * counted. Thread-safe.
 */
final class MemberGauge {

  /** The name of the metric label whose values are {@code alive} and {@code dead}. */
  static final String LABEL = "state";

  /**
   * The maximum number of tracked members. This is more than a node's membership table can hold.
   */
  static final int MAX_MEMBERS = 65_536;

  /** The series that counts each member. */
  private final Map<PkiId, GaugeDataPoint> states = new ConcurrentHashMap<>();

  private final GaugeDataPoint alive;
  private final GaugeDataPoint dead;

  /** Creates an instance that updates the given gauge, which must have the label {@link #LABEL}. */
  MemberGauge(Gauge gauge) {
    alive = gauge.labelValues("alive");
    dead = gauge.labelValues("dead");
  }

  void setAlive(PkiId peer) {
    set(peer, alive);
  }

  void setDead(PkiId peer) {
    set(peer, dead);
  }

  private void set(PkiId peer, GaugeDataPoint state) {
    if (states.size() < MAX_MEMBERS || states.containsKey(peer)) {
      state.inc();
      uncount(states.put(peer, state));
    }
  }

  void remove(PkiId peer) {
    uncount(states.remove(peer));
  }

  private static void uncount(@Nullable GaugeDataPoint state) {
    if (state != null) {
      state.dec();
    }
  }

  /** Removes all members. */
  void clear() {
    states.keySet().forEach(this::remove);
  }
}
