// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.domain.id.BlockNumbers;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers which source supplied each backfilled block, because the audit finds a bad signature
 * only later. Blocks arrive in descending order, so one entry covers a whole run of blocks from the
 * same source. Confined to the loop of old blocks.
 */
final class BlockSuppliers {

  /** The number of runs whose supplier is remembered. The oldest run is forgotten first. */
  private static final int MAX_RUNS = 1_000;

  /** The supplier of each run of blocks, keyed by the run's highest number. */
  private final TreeMap<Long, String> runs = new TreeMap<>(BlockNumbers.ORDER);

  void supplied(long number, String source) {
    boolean startsRun = runs.isEmpty() || !runs.firstEntry().getValue().equals(source);
    if (startsRun) {
      runs.put(number, source);
    }
    if (runs.size() > MAX_RUNS) {
      runs.pollLastEntry();
    }
  }

  /** Returns the source to blame for a block, or empty if that source is not remembered. */
  Optional<String> supplierOf(long number) {
    return Optional.ofNullable(runs.ceilingEntry(number)).map(Map.Entry::getValue);
  }
}
