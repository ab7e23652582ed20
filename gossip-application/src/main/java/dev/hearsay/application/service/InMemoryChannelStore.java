// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.Require;
import dev.hearsay.domain.port.ChannelStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A store that keeps a channel's blocks on the heap. After the process has restarted, the consumer
 * gets all blocks again, provided that a peer has them. A full store makes its channel wait.
 */
public final class InMemoryChannelStore implements ChannelStore {
  /** The approximate memory that a block needs in addition to its content. */
  private static final int OVERHEAD_BYTES = 128;

  private final Map<Long, Bytes> blocks = new ConcurrentHashMap<>();
  private final long maxBytes;
  private long bytes;
  private long height = 1;
  private long position = 1;

  /** Creates a store that may fill half of the heap. */
  public InMemoryChannelStore() {
    this(HeapLimits.ofThisProcess().heapBytes() / 2);
  }

  /** Creates a store for blocks with the given total size. */
  public InMemoryChannelStore(long maxBytes) {
    Require.positive("maxBytes", maxBytes);
    this.maxBytes = maxBytes;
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
    long size = (long) OVERHEAD_BYTES + block.length();
    if (size > maxBytes - bytes) {
      throw new IllegalStateException(
          "the blocks in memory have reached %s bytes; use a store on disk".formatted(maxBytes));
    }
    blocks.put(number, block);
    bytes += size;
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
