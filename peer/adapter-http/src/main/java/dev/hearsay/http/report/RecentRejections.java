// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.report;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A node's recent rejections, grouped by reason and source. The oldest groups are evicted.
 * Thread-safe.
 */
final class RecentRejections {
  private static final int CAPACITY = 200;

  private final Map<Cause, Repeated> entries = BoundedCollections.map(CAPACITY);

  private record Cause(Rejection reason, String source) {}

  /**
   * A group of rejections with the same reason and source.
   *
   * @param last the most recent rejection
   * @param time the time of the most recent rejection
   */
  record Repeated(GossipEvent.Rejected last, Instant time, long count) {}

  /** Adds a rejection, and returns how many there have been with this reason and source. */
  synchronized long add(GossipEvent.Rejected event, Instant now) {
    Cause cause = new Cause(event.reason(), event.source());
    Repeated before = entries.remove(cause);
    long count = before == null ? 1 : before.count() + 1;
    entries.put(cause, new Repeated(event, now, count));
    return count;
  }

  /** Returns all retained groups, newest first. */
  synchronized List<Repeated> all() {
    return List.copyOf(entries.values()).reversed();
  }

  synchronized void clear() {
    entries.clear();
  }
}
