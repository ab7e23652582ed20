// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.id.Bytes;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The sizes of the blocks that one source has handed to a channel. */
final class HandedBlocks {
  private final NavigableMap<Long, Integer> sizes = new TreeMap<>();

  void add(long number, Bytes block) {
    sizes.put(number, block.length());
  }

  void remove(BlockRange range) {
    sizes.subMap(range.from(), range.to()).clear();
  }

  boolean contains(long number) {
    return sizes.containsKey(number);
  }

  /** Returns the total size of the blocks that a ledger of the given height has yet to store. */
  long bytesFrom(long height) {
    return sizes.tailMap(height).values().stream().mapToLong(Integer::longValue).sum();
  }
}
