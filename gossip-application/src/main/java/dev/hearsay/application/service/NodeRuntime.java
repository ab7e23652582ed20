// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.loop.OffloadPool;
import org.jspecify.annotations.Nullable;

/**
 * The threads that all nodes of a process share for slow work.
 *
 * <p>Close it after the nodes.
 */
public final class NodeRuntime implements AutoCloseable {

  private static final int RESERVE_BYTES = 1 << 20;

  private final OffloadPool offload;

  /** Memory that lets a node report an {@link OutOfMemoryError} although the heap is full. */
  @SuppressWarnings("UnusedVariable") // it only occupies memory
  private volatile byte @Nullable [] reserve = new byte[RESERVE_BYTES];

  /** Starts one thread for slow work per processor, at least two. */
  public NodeRuntime() {
    this(OffloadPool.defaultThreads());
  }

  /** Starts {@code offloadThreads} threads for slow work. */
  public NodeRuntime(int offloadThreads) {
    this.offload = new OffloadPool(offloadThreads);
  }

  OffloadPool offload() {
    return offload;
  }

  void releaseMemoryReserve() {
    reserve = null;
  }

  @Override
  public void close() {
    offload.close();
  }
}
