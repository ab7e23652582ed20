// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.port.ChannelStore;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A store that keeps a channel's blocks on the heap. After the process has restarted, the consumer
 * gets all blocks again, provided that a peer has them. A full store makes its channel wait.
 */
public final class InMemoryChannelStore implements ChannelStore {
  /** The approximate memory that a block needs in addition to its content. */
  private static final int OVERHEAD_BYTES = 128;

  /** Static, because the heap belongs to the process. */
  private static final Budget SHARED = new Budget(HeapLimits.ofThisProcess().heapBytes() / 2);

  private final Map<Long, Bytes> blocks = new ConcurrentHashMap<>();
  private final Budget budget;
  private long height = 1;
  private long position = 1;

  /** The memory that one or more stores may fill. Thread-safe. */
  static final class Budget {
    private final long maxBytes;
    private final Map<InMemoryChannelStore, Share> shares = new WeakHashMap<>();

    /** The sum of the shares, including any shares that were collected since the last count. */
    private long usedBytes;

    private static final class Share {
      private long bytes;
      private long shortages;
    }

    Budget(long maxBytes) {
      Require.positive("maxBytes", maxBytes);
      this.maxBytes = maxBytes;
    }

    private synchronized void take(InMemoryChannelStore store, long bytes) {
      Share share = shares.computeIfAbsent(store, _ -> new Share());
      if (bytes > maxBytes - usedBytes) {
        // Only a collection reveals unreachable stores, and a waiting channel may never cause one.
        // The JDK does the same for direct buffers. A store that stays full asks ever more rarely.
        if (shares.size() > 1 && Long.bitCount(++share.shortages) == 1) {
          System.gc();
        }
        usedBytes = shares.values().stream().mapToLong(each -> each.bytes).sum();
      }
      if (bytes > maxBytes - usedBytes) {
        throw new IllegalStateException(
            "the blocks in memory have reached %s bytes; use a store on disk, such as DiskStore"
                .formatted(maxBytes));
      }
      usedBytes += bytes;
      share.bytes += bytes;
    }
  }

  /**
   * Creates a store that shares half of the heap with all other stores from this constructor. A
   * store returns its share when it has become unreachable and is garbage collected.
   */
  public InMemoryChannelStore() {
    this(SHARED);
  }

  /** Creates a store with its own limit for the total size of its blocks. */
  public InMemoryChannelStore(long maxBytes) {
    this(new Budget(maxBytes));
  }

  InMemoryChannelStore(Budget budget) {
    this.budget = budget;
  }

  @Override
  public Optional<Bytes> read(long number) {
    return Optional.ofNullable(blocks.get(number));
  }

  @Override
  public synchronized long height() {
    return height;
  }

  @Override
  public synchronized void append(long number, Bytes block) {
    budget.take(this, (long) OVERHEAD_BYTES + block.length());
    blocks.put(number, block);
    height = number + 1;
  }

  @Override
  public synchronized long position() {
    return position;
  }

  @Override
  public synchronized void savePosition(long number) {
    position = number;
  }

  @Override
  public void force() {}
}
