// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A wrapper that calls a node's listener only between start and close. Closing waits for calls in
 * progress to return. Thread-safe.
 *
 * @param <L> the type of the listener
 */
public final class GuardedListener<L> {

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  /** The listener, or null before the start and after the close. */
  private volatile @Nullable L listener;

  private volatile boolean closed;

  /**
   * Starts passing calls to {@code newListener}.
   *
   * @throws IllegalStateException if this wrapper has already been opened or closed
   */
  public void open(L newListener) {
    lock.writeLock().lock();
    try {
      if (listener != null || closed) {
        throw new IllegalStateException(
            "this transport has already been started or closed: create a new one");
      }
      listener = newListener;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Returns whether calls reach the listener. */
  public boolean isOpen() {
    return listener != null;
  }

  /** Returns whether {@link #close} has been called. */
  public boolean isClosed() {
    return closed;
  }

  /** Applies {@code call} to the listener if this wrapper is open, and does nothing otherwise. */
  public void report(Consumer<L> call) {
    lock.readLock().lock();
    try {
      L current = listener;
      if (current != null) {
        call.accept(current);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Stops all further calls.
   *
   * @return whether this was the first call to {@code close}
   * @throws IllegalStateException if called from within the listener, which would deadlock
   */
  public boolean close() {
    if (lock.getReadHoldCount() > 0) {
      throw new IllegalStateException("a listener must not close the transport that calls it");
    }
    lock.writeLock().lock();
    try {
      boolean first = !closed;
      closed = true;
      listener = null;
      return first;
    } finally {
      lock.writeLock().unlock();
    }
  }
}
