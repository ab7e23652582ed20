// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;

/** Remembers when a node had each block of its only channel in its ledger. */
final class CommitTimes implements GossipMetrics {
  private final SortedMap<Long, Instant> times = new ConcurrentSkipListMap<>();

  @Override
  public void on(GossipEvent event) {
    if (event instanceof GossipEvent.LedgerHeight ledger) {
      Instant now = Instant.now();
      long known = times.isEmpty() ? ledger.height() - 1 : times.lastKey() + 1;
      for (long number = known; number < ledger.height(); number++) {
        times.put(number, now);
      }
    }
  }

  /** The number of blocks in the ledger; 0 if it is not known yet. */
  long height() {
    return times.isEmpty() ? 0 : times.lastKey() + 1;
  }

  /**
   * How long after somebody else the node had each block.
   *
   * @param other when the other one had a block
   * @param first the number of the first block that counts
   */
  List<Duration> after(LongFunction<Instant> other, long first) {
    return times.tailMap(first).entrySet().stream()
        .map(block -> Duration.between(other.apply(block.getKey()), block.getValue()))
        .toList();
  }

  /** When the node had a block. */
  Instant of(long number) {
    Instant time = times.get(number);
    if (time == null) {
      throw new IllegalArgumentException("no block " + number + " among " + times.keySet());
    }
    return time;
  }
}
