// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue between the node and one subscriber. The queue itself is unbounded, because the node
 * counts unread messages and enforces the limits.
 */
final class SubscriptionQueue<T> implements Subscription<T> {

  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /** A message and the action to run when it is taken. */
  private record Entry<T>(T message, Runnable taken) {}

  private final Predicate<? super T> predicate;
  private final Consumer<Throwable> onFailure;
  private final Runnable onClose;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<Entry<T>> entries = new ArrayDeque<>();
  private boolean ended;
  private boolean cutOff;
  private volatile boolean hasConsumer;

  /** Whether the queue has been read since the last call to {@link #cutOffIfUnread}. */
  private boolean read;

  /**
   * Creates an empty queue. Both callbacks run on the reader's thread.
   *
   * @param onFailure receives an exception that was thrown by the consumer or that ended reading
   * @param onClose called when the reader closes the subscription
   */
  SubscriptionQueue(
      Predicate<? super T> predicate, Consumer<Throwable> onFailure, Runnable onClose) {
    this.predicate = predicate;
    this.onFailure = onFailure;
    this.onClose = onClose;
  }

  /**
   * Adds a message. Does nothing if the subscription has ended.
   *
   * @param taken the action to run on the thread that takes the message
   */
  void put(T message, Runnable taken) {
    lock.lock();
    try {
      if (!ended) {
        entries.add(new Entry<>(message, taken));
        read |= lock.hasWaiters(changed);
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Ends the subscription because the node has stopped. The remaining messages can still be read,
   * but a consumer is not called again.
   */
  void end() {
    lock.lock();
    try {
      if (hasConsumer) {
        entries.clear();
      }
      ended = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Ends the subscription if it holds messages and nothing has been read since the last call. A
   * later reader receives the remaining messages, followed by an exception.
   *
   * @return whether this call ended the subscription
   */
  boolean cutOffIfUnread() {
    lock.lock();
    try {
      boolean unused = !read && !ended && !entries.isEmpty();
      read = false;
      if (unused) {
        cutOff = true;
        ended = true;
      }
      return unused;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<T> poll(Duration timeout) throws InterruptedException {
    long nanos = timeout.compareTo(FOREVER) < 0 ? timeout.toNanos() : Long.MAX_VALUE;
    while (true) {
      Taken<T> taken = take(nanos);
      Entry<T> entry = taken.entry();
      if (entry == null) {
        return Optional.empty();
      }
      entry.taken().run();
      if (predicate.test(entry.message())) {
        return Optional.of(entry.message());
      }
      nanos = taken.nanosLeft();
    }
  }

  private record Taken<T>(@Nullable Entry<T> entry, long nanosLeft) {}

  private Taken<T> take(long timeoutNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      read = true;
      long nanos = timeoutNanos;
      while (entries.isEmpty() && !ended && nanos > 0) {
        if (nanos == Long.MAX_VALUE) {
          changed.await(); // A timed wait would cost more than handling the message.
        } else {
          nanos = changed.awaitNanos(nanos);
        }
      }
      if (cutOff && entries.isEmpty()) {
        throw new SubscriptionCutOffException();
      }
      return new Taken<>(entries.poll(), nanos);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean hasEnded() {
    lock.lock();
    try {
      return ended && !cutOff && entries.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Iterator<T> iterator() {
    return new Iterator<>() {
      private @Nullable T next;

      @Override
      public boolean hasNext() {
        if (next == null) {
          next = SubscriptionQueue.this.next().orElse(null);
        }
        return next != null;
      }

      @Override
      public T next() {
        T message = hasNext() ? next : null;
        if (message == null) {
          throw new NoSuchElementException("the subscription has ended");
        }
        next = null;
        return message;
      }
    };
  }

  private Optional<T> next() {
    try {
      return poll(FOREVER);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  @Override
  public void consume(Consumer<? super T> consumer) {
    hasConsumer = true;
    var ignored = Thread.ofVirtual().name("hearsay-subscriber").start(() -> consumeAll(consumer));
  }

  private void consumeAll(Consumer<? super T> consumer) {
    while (!hasEnded()) {
      // Clear any interrupt. The subscription owns this thread, so only the consumer can have
      // interrupted it.
      Thread.interrupted();
      try {
        next().ifPresent(consumer);
      } catch (SubscriptionCutOffException cutOff) {
        onFailure.accept(cutOff);
        return;
      } catch (Throwable thrown) {
        onFailure.accept(thrown);
      }
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      ended = true;
      cutOff = false;
      entries.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    onClose.run();
  }
}
