// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static java.util.Objects.requireNonNull;

import dev.hearsay.domain.time.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds each started deal for as long as a member may need its parts. After a deal has left the
 * {@link DealWindow}, it is <em>kept</em> so that slower members can complete the block. It is
 * dropped when all members have the block, when it has been idle for too long, or when newer kept
 * deals need the space.
 */
final class RetainedDeals {

  /** The limit on kept deals. A member remembers this many finished blocks, and those in flight. */
  static final int MAX_KEPT = DealWindow.MAX_BLOCKS;

  private final DealWindow window;
  private final long maxKeptBytes;

  /** When each deal was last active, starting with the oldest deal. */
  private final Map<Deal, Long> activeNanos = new LinkedHashMap<>();

  RetainedDeals(DealWindow window, long maxKeptBytes) {
    this.window = window;
    this.maxKeptBytes = maxKeptBytes;
  }

  /** Adds a deal, or restarts its idle time. */
  void markActive(Deal deal, Now now) {
    activeNanos.put(deal, now.elapsedNanos());
  }

  /** Returns the deals that are in flight or kept, starting with the oldest. */
  List<Deal> all() {
    return List.copyOf(activeNanos.keySet());
  }

  /** Drops the deals that are finished or idle, and then the oldest kept deals above the limits. */
  void dropUnneeded(Now now) {
    all().stream().filter(deal -> deal.hasReachedAll() || isIdle(deal, now)).forEach(this::drop);
    List<Deal> kept = new ArrayList<>(activeNanos.keySet());
    kept.removeIf(window::contains);
    while (kept.size() > MAX_KEPT || Deal.exceed(kept, maxKeptBytes)) {
      drop(kept.removeFirst());
    }
  }

  private boolean isIdle(Deal deal, Now now) {
    return now.hasPassed(
        deal.layout().longestGap().multipliedBy(Deadlines.GAPS_BEFORE_GIVING_UP),
        requireNonNull(activeNanos.get(deal)));
  }

  /** Drops the oldest deal in flight or the oldest kept deal, and returns whether there was one. */
  boolean dropOldest(boolean inFlight) {
    Optional<Deal> oldest =
        all().stream().filter(deal -> window.contains(deal) == inFlight).findFirst();
    oldest.ifPresent(this::drop);
    return oldest.isPresent();
  }

  void drop(Deal deal) {
    activeNanos.remove(deal);
    window.remove(deal);
  }

  boolean isEmpty() {
    return activeNanos.isEmpty();
  }
}
