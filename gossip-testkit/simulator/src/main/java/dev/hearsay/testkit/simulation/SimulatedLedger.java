// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.Ledger;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The ledger of a simulated application. Its blocks are kept in memory and survive node restarts.
 */
public final class SimulatedLedger implements Ledger {

  private final ConcurrentSkipListMap<Long, Bytes> blocks =
      new ConcurrentSkipListMap<>(BlockNumbers.ORDER);

  private final NavigableSet<Long> configurations = new ConcurrentSkipListSet<>(BlockNumbers.ORDER);

  /** Stores a block. Gaps are allowed. */
  public void add(long number, Bytes block) {
    blocks.put(number, block);
  }

  /** Removes one block, if it is stored. */
  @InternalApi
  public void remove(long number) {
    blocks.remove(number);
    configurations.remove(number);
  }

  /**
   * Removes all blocks from the given number onward, as a crash might, and returns how many were
   * removed.
   */
  public int truncate(long height) {
    configurations.tailSet(height, true).clear();
    Map<Long, Bytes> lost = blocks.tailMap(height, true);
    int count = lost.size();
    lost.clear();
    return count;
  }

  @Override
  public long first() {
    long first = height();
    while (blocks.containsKey(first - 1)) {
      first--;
    }
    return first;
  }

  @Override
  public long height() {
    return blocks.isEmpty() ? 0 : blocks.lastKey() + 1;
  }

  @Override
  public Optional<Bytes> configuration() {
    return configurations.isEmpty() ? Optional.empty() : read(configurations.last());
  }

  @Override
  public void append(long number, Bytes block, boolean configures) {
    if (BlockNumbers.isBelow(number, height())) {
      throw new IllegalArgumentException(
          "block " + Long.toUnsignedString(number) + " is already stored");
    }
    add(number, block);
    if (configures) {
      configurations.add(number);
    }
  }

  @Override
  public void force() {}

  @Override
  public Optional<Bytes> read(long number) {
    return Optional.ofNullable(blocks.get(number));
  }

  /**
   * {@inheritDoc} This implementation does nothing, so that the node's next process can continue to
   * use the ledger.
   */
  @Override
  public void close() {}
}
