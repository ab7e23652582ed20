// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.operate;

import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the node that a process is running. The node changes when the certificates are renewed, and
 * its users wait during the replacement. Thread-safe.
 */
public final class NodeHolder {
  /** Users hold the read lock. The write lock is held while the node is being replaced. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock(true);

  private volatile @Nullable NodeGeneration node;

  /** Returns the node without waiting for a replacement. The first node must have started. */
  public NodeGeneration get() {
    return Objects.requireNonNull(node);
  }

  /** Returns the node, or empty until the first node has started. */
  public Optional<NodeGeneration> find() {
    return node == null ? Optional.empty() : use(Optional::of);
  }

  /** Runs an action during which the node is not replaced. The first node must have started. */
  public <T> T use(Function<NodeGeneration, T> action) {
    inUse.readLock().lock();
    try {
      return action.apply(get());
    } finally {
      inUse.readLock().unlock();
    }
  }

  /** Starts the next node as soon as the previous one, if any, is no longer in use. */
  void set(Supplier<NodeGeneration> start) {
    inUse.writeLock().lock();
    try {
      node = start.get();
    } finally {
      inUse.writeLock().unlock();
    }
  }
}
