// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Limits the bytes of the blocks that all channels of a node store for other peers. Each {@link
 * BlockStore} has a limit of its own as well.
 *
 * <p>When there are too many bytes, the channel that uses most of them drops its lowest blocks. So
 * a busy channel cannot take what the others need.
 *
 * <p>Owned by the node loop.
 */
@InternalApi
public final class BlockMemory {

  private final List<BlockStore> stores = new ArrayList<>();
  private long maxBytes = Long.MAX_VALUE;

  /** Without a limit. */
  public BlockMemory() {}

  /**
   * Sets the limit, and drops what exceeds it.
   *
   * @throws IllegalArgumentException if it is negative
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

  /** Called after a block was stored. */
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
