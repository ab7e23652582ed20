// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.port.CommListener;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A gate that lets calls through to the node's listener only between start and close. Thread-safe.
 */
final class Events {

  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private volatile @Nullable CommListener listener;

  /** Sets or removes the listener, after any calls in progress have returned. */
  void setListener(@Nullable CommListener next) {
    lock.writeLock().lock();
    try {
      listener = next;
    } finally {
      lock.writeLock().unlock();
    }
  }

  boolean isOpen() {
    return listener != null;
  }

  void report(Consumer<CommListener> call) {
    lock.readLock().lock();
    try {
      CommListener current = listener;
      if (current != null) {
        call.accept(current);
      }
    } finally {
      lock.readLock().unlock();
    }
  }
}
