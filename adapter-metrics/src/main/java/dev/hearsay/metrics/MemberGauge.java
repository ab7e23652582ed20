// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.metrics;

import dev.hearsay.domain.id.PkiId;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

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
    boolean full = states.size() >= MAX_MEMBERS;
    states.compute(
        peer,
        (known, before) -> {
          if (before == null && full) {
            return null;
          }
          if (before != null) {
            before.dec();
          }
          state.inc();
          return state;
        });
  }

  void remove(PkiId peer) {
    GaugeDataPoint before = states.remove(peer);
    if (before != null) {
      before.dec();
    }
  }

  /** Removes all members. */
  void clear() {
    states.keySet().forEach(this::remove);
  }
}
