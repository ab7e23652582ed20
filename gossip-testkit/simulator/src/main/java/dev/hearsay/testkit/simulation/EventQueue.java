// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Virtual time: runs planned actions in the order of their times, and those of the same time in the
 * order in which they were planned. Time stands still while an action runs.
 */
@InternalApi
public final class EventQueue {

  private final Instant epoch;
  private final Queue<Event> events = new PriorityQueue<>();
  private long nowNanos;
  private long planned;
  private long executed;

  /**
   * An action at a time.
   *
   * @param sequence how many events were planned before
   */
  private record Event(long atNanos, long sequence, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime == 0 ? Long.compare(sequence, other.sequence) : byTime;
    }
  }

  /** An empty queue whose wall clock starts at {@code epoch}. */
  public EventQueue(Instant epoch) {
    this.epoch = epoch;
  }

  /**
   * Plans an action after a delay. If the delay is zero or negative, it runs at the present time,
   * after everything that is planned for it already.
   */
  public void plan(Duration delay, Runnable action) {
    planNanos(TimeUnit.NANOSECONDS.convert(delay), action);
  }

  /** The same with a delay in nanoseconds. */
  void planNanos(long delay, Runnable action) {
    long bounded = Math.clamp(delay, 0, Long.MAX_VALUE - nowNanos);
    events.add(new Event(nowNanos + bounded, planned++, action));
  }

  /** A scheduler whose timers are passed to {@code sink} exactly when they are due. */
  public <T> Scheduler<T> into(Consumer<? super T> sink) {
    return (delay, timer) -> plan(delay, () -> sink.accept(timer));
  }

  /** The present time. */
  public Now now() {
    return new Now(nowNanos, epoch.plusNanos(nowNanos));
  }

  /** Virtual time since the beginning. */
  public Duration elapsed() {
    return Duration.ofNanos(nowNanos);
  }

  /** Virtual time since the beginning, in nanoseconds. */
  long elapsedNanos() {
    return nowNanos;
  }

  /** How many events have been executed. */
  public long executed() {
    return executed;
  }

  /** Executes all events of the next {@code duration}, and moves time to its end. */
  public void run(Duration duration) {
    long end = nowNanos + duration.toNanos();
    for (Event next = events.peek(); next != null && next.atNanos <= end; next = events.peek()) {
      step();
    }
    nowNanos = end;
  }

  /** Moves time to the next event and executes it. Returns false if there is none. */
  public boolean step() {
    Event next = events.poll();
    if (next == null) {
      return false;
    }
    nowNanos = next.atNanos;
    executed++;
    next.action.run();
    return true;
  }
}
