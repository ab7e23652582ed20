// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Limits the total size of the blocks that a node stores for other peers, across all channels. Each
 * {@link BlockStore} also has its own limit.
 *
 * <p>When the limit is exceeded, the channel that uses the most memory evicts its lowest-numbered
 * blocks. This keeps a busy channel from starving the others.
 *
 * <p>Owned by the node loop.
 */
@InternalApi
public final class BlockMemory {

  private final List<BlockStore> stores = new ArrayList<>();
  private long maxBytes = Long.MAX_VALUE;

  /** Creates an instance with no limit. */
  public BlockMemory() {}

  /**
   * Sets the limit, and evicts blocks until it is met.
   *
   * @throws IllegalArgumentException if the limit is negative
   */
  public void limit(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("limit for stored blocks: " + bytes + " bytes");
    }
    maxBytes = bytes;
    dropExcess();
  }

  void add(BlockStore store) {
    stores.add(store);
  }

  void remove(BlockStore store) {
    stores.remove(store);
  }

  /** Evicts blocks until the limit is met. Called after a block is stored. */
  void dropExcess() {
    while (bytes() > maxBytes) {
      stores.stream().max(Comparator.comparingLong(BlockStore::bytes)).orElseThrow().dropLowest();
    }
  }

  private long bytes() {
    long bytes = 0;
    for (BlockStore store : stores) {
      bytes += store.bytes();
    }
    return bytes;
  }
}
