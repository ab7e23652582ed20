// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.port.Scheduler;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a node's pending inputs. Any thread may add inputs, and the node loop takes them.
 *
 * <p>Urgent inputs are taken first, and order is preserved within each priority. A timer is an
 * input that the node schedules for itself. When a timer expires, it is queued behind the inputs
 * that have already arrived. Timers need no separate thread, because waking a thread for each timer
 * would cost more than handling most inputs.
 *
 * <p>The queue itself is unbounded, because each of its sources is bounded: the messages requested
 * from a link, the offloaded jobs, and the timers. Once closed, the queue stays empty.
 */
public final class InputQueue<I> implements Scheduler<I> {

  /**
   * A scheduled input. Timers that are due at the same time fire in the order they were scheduled.
   */
  private record Timer<I>(long dueNanos, long number, I input) {
    static int compare(Timer<?> one, Timer<?> other) {
      // The clock has an arbitrary origin and may overflow, so only differences are meaningful.
      int byTime = Long.signum(one.dueNanos - other.dueNanos);
      return byTime != 0 ? byTime : Long.compare(one.number, other.number);
    }
  }

  /** Delays are capped at 146 years so that any two due times can be compared. */
  private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 2;

  /** The maximum time that a lazily added input waits before the node's thread is woken. */
  private static final long MAX_LAZY_NANOS = Duration.ofMillis(50).toNanos();

  private final Queue<I> urgent = new ConcurrentLinkedQueue<>();
  private final Queue<I> ordinary = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Thread waiting;
  private volatile boolean closed;
  private volatile boolean isEager;

  /**
   * The time at which the waiting thread will wake up on its own. The thread sets this field before
   * it checks again for inputs.
   */
  private volatile long nextNanos;

  /** Used by the node's thread only. */
  private final PriorityQueue<Timer<I>> timers = new PriorityQueue<>(Timer::compare);

  private final LongSupplier nanoTime;
  private long timerNumber;

  /**
   * Creates an empty queue.
   *
   * @param nanoTime the clock for the timers
   */
  public InputQueue(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Adds an input. Never blocks. */
  public void put(I input) {
    add(input, ordinary);
    wake();
  }

  /** Adds an input ahead of the ordinary ones. Never blocks. */
  public void putUrgent(I input) {
    add(input, urgent);
    wake();
  }

  /**
   * Adds an input that may be delayed briefly, so that the node's thread can handle it together
   * with the next input. Never blocks.
   */
  public void putLazily(I input) {
    add(input, ordinary);
    if (isEager || nextNanos - nanoTime.getAsLong() > MAX_LAZY_NANOS) {
      wake();
    }
  }

  /** Sets whether no input may be delayed. The node's thread calls this before {@link #take}. */
  public void setEager(boolean eager) {
    isEager = eager;
  }

  private void add(I input, Queue<I> inputs) {
    inputs.add(input);
    if (closed) {
      inputs.clear();
    }
  }

  /** Returns whether no inputs are pending, ignoring timers. */
  public boolean isEmpty() {
    return urgent.isEmpty() && ordinary.isEmpty();
  }

  /**
   * Adds an input after a delay. Must be called by the node's thread, or before that thread starts.
   */
  @Override
  public void schedule(Duration delay, I timer) {
    if (!closed) {
      long nanos = Math.clamp(TimeUnit.NANOSECONDS.convert(delay), 0, MAX_DELAY_NANOS);
      timers.add(new Timer<>(nanoTime.getAsLong() + nanos, timerNumber++, timer));
    }
  }

  private void addExpired() {
    for (Timer<I> next = timers.peek();
        next != null && nanoTime.getAsLong() - next.dueNanos() >= 0;
        next = timers.peek()) {
      ordinary.add(next.input());
      timers.remove();
    }
  }

  /**
   * Removes all inputs and ignores any that are added later. Must be called by the node's thread.
   */
  public void close() {
    closed = true;
    timers.clear();
    urgent.clear();
    ordinary.clear();
  }

  private void wake() {
    Thread owner = waiting;
    if (owner != null) {
      LockSupport.unpark(owner);
    }
  }

  /**
   * Removes and returns the next input, or null if there is none. Must be called by the node's
   * thread.
   */
  public @Nullable I poll() {
    addExpired();
    I first = urgent.poll();
    return first != null ? first : ordinary.poll();
  }

  /**
   * Removes and returns the next input, waiting for one if necessary. Only one thread may call this
   * method. The wait is not interruptible.
   */
  public I take() {
    I next = poll();
    while (next == null) {
      Timer<I> timer = timers.peek();
      nextNanos = timer == null ? nanoTime.getAsLong() + MAX_DELAY_NANOS : timer.dueNanos();
      waiting = Thread.currentThread();
      next = poll();
      if (next == null) {
        // Returns immediately if the deadline has passed.
        LockSupport.parkNanos(this, nextNanos - nanoTime.getAsLong());
        // Clear the interrupt flag. Otherwise, every later wait would return immediately.
        Thread.interrupted();
        next = poll();
      }
      waiting = null;
    }
    return next;
  }
}
