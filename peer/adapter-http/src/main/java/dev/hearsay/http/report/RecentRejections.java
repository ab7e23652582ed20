// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.http.map.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A node's recent rejections, grouped by reason and source. The oldest groups are evicted.
 * Thread-safe.
 */
public final class RecentRejections {
  private static final int CAPACITY = 200;

  private final Map<Cause, Observation.Rejections> entries = BoundedCollections.map(CAPACITY);

  private record Cause(Rejection reason, String source) {}

  /** Adds a rejection, and returns the group with its reason and source. */
  public synchronized Observation.Rejections add(GossipEvent.Rejected event, Instant now) {
    Cause cause = new Cause(event.reason(), event.source());
    Observation.Rejections before = entries.remove(cause);
    var group = new Observation.Rejections(event, now, before == null ? 1 : before.count() + 1);
    entries.put(cause, group);
    return group;
  }

  /** Returns all retained groups, newest first. */
  synchronized List<Observation.Rejections> all() {
    return List.copyOf(entries.values()).reversed();
  }

  synchronized void clear() {
    entries.clear();
  }
}
