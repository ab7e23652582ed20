// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.loop.OffloadPool;
import dev.hearsay.domain.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * The threads that all nodes in a process share for slow work.
 *
 * <p>Close the runtime after closing the nodes.
 */
public final class NodeRuntime implements AutoCloseable {

  private static final int RESERVE_BYTES = 1 << 20;

  private final OffloadPool offload;
  private volatile boolean remindsOfExpiry = true;

  /**
   * Reserved memory that lets a node report an {@link OutOfMemoryError} even though the heap is
   * full.
   */
  @SuppressWarnings("UnusedVariable") // It exists only to occupy memory.
  private volatile byte @Nullable [] reserve = new byte[RESERVE_BYTES];

  /** Creates a runtime that starts one thread per CPU on demand, with a minimum of two. */
  public NodeRuntime() {
    this(OffloadPool.defaultThreads());
  }

  /** Creates a runtime that starts {@code offloadThreads} threads on demand. */
  public NodeRuntime(int offloadThreads) {
    this.offload = new OffloadPool(offloadThreads);
  }

  /**
   * Leaves the reminders of expiring certificates to the process, which knows their files. This
   * affects only the nodes that start later.
   */
  @InternalApi
  public void disableExpiryReminders() {
    remindsOfExpiry = false;
  }

  boolean remindsOfExpiry() {
    return remindsOfExpiry;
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
