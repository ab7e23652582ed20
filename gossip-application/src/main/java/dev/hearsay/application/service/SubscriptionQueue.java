// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue between the node and one subscriber. The queue itself is unbounded, because the node
 * counts unread messages and enforces the limits.
 */
final class SubscriptionQueue<T> implements Feed<T> {

  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /** A message and the action to run when it is taken. */
  private record Entry<T>(T message, Runnable taken) {}

  private final Predicate<? super T> predicate;
  private final Executor consumers;
  private final Consumer<Throwable> onFailure;
  private final Runnable onClose;
  private final BooleanSupplier isNodeClosing;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<Entry<T>> entries = new ArrayDeque<>();

  /** Resumes the readers that wait without a thread. */
  private final Queue<Runnable> idleReaders = new ArrayDeque<>();

  private boolean ended;
  private boolean cutOff;
  private volatile boolean hasConsumer;

  /** Whether the queue has been read since the last call to {@link #cutOffIfUnread}. */
  private boolean read;

  /**
   * Creates an empty queue. Both callbacks run on the reader's thread.
   *
   * @param consumers runs the consumers, which may block
   * @param onFailure receives an exception that was thrown by the consumer or that ended reading
   * @param onClose called when the reader closes the subscription
   * @param isNodeClosing whether consumers may no longer be called. The node cannot tell this
   *     queue, because it forgets a subscription that it has cut off
   */
  SubscriptionQueue(
      Predicate<? super T> predicate,
      Executor consumers,
      Consumer<Throwable> onFailure,
      Runnable onClose,
      BooleanSupplier isNodeClosing) {
    this.consumers = consumers;
    this.predicate = predicate;
    this.onFailure = onFailure;
    this.onClose = onClose;
    this.isNodeClosing = isNodeClosing;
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
        read |= lock.hasWaiters(changed) || !idleReaders.isEmpty();
        changed.signal();
      }
    } finally {
      unlockAndResumeReaders();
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
      unlockAndResumeReaders();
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
    Arguments.requirePresent("timeout", timeout);
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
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
    Arguments.requirePresent("consumer", consumer);
    hasConsumer = true;
    feed(
        consumers,
        message -> pass(message, consumer),
        () -> {},
        thrown -> {
          onFailure.accept(thrown);
          return !(thrown instanceof SubscriptionCutOffException);
        });
  }

  private void pass(T message, Consumer<? super T> consumer) {
    if (isNodeClosing.getAsBoolean()) {
      close();
    } else {
      consumer.accept(message);
    }
  }

  boolean hasConsumer() {
    return hasConsumer;
  }

  @Override
  public void feed(
      Executor executor,
      Consumer<? super T> handler,
      Runnable onEnd,
      Predicate<Throwable> recovers) {
    Runnable turn =
        () -> {
          // Later messages wait for the next turn, so that a busy subscription cannot hog the
          // executor.
          for (int left = Math.max(1, size()); left > 0; left--) {
            try {
              passNext(handler);
            } catch (Throwable thrown) {
              if (!recovers.test(thrown)) {
                return;
              }
            }
          }
          if (hasEnded()) {
            onEnd.run();
          } else {
            feed(executor, handler, onEnd, recovers);
          }
        };
    lock.lock();
    try {
      idleReaders.add(() -> executor.execute(turn));
    } finally {
      unlockAndResumeReaders();
    }
  }

  private int size() {
    lock.lock();
    try {
      return entries.size();
    } finally {
      lock.unlock();
    }
  }

  /** Passes on the next message, if any. Leaves the thread's interrupt flag as it was. */
  private void passNext(Consumer<? super T> handler) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      poll(Duration.ZERO).ifPresent(handler);
    } catch (InterruptedException interrupted) {
      wasInterrupted = true;
    } finally {
      Thread.interrupted();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void unlockAndResumeReaders() {
    List<Runnable> resumed = List.of();
    try {
      if (!idleReaders.isEmpty() && (ended || !entries.isEmpty())) {
        resumed = List.copyOf(idleReaders);
        idleReaders.clear();
      }
    } finally {
      lock.unlock();
    }
    resumed.forEach(Runnable::run);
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
      unlockAndResumeReaders();
    }
    onClose.run();
  }
}
