// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The source of virtual time. It runs scheduled actions in time order, and breaks ties by the order
 * in which they were scheduled. Time does not advance while an action runs.
 */
@InternalApi
public final class EventQueue {

  private final Instant epoch;
  private final Queue<Event> events = new PriorityQueue<>();
  private long nowNanos;
  private long planned;
  private long executed;

  /**
   * An action scheduled for a specific time.
   *
   * @param sequence the number of events scheduled before this one
   */
  private record Event(long atNanos, long sequence, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(atNanos, other.atNanos);
      return byTime == 0 ? Long.compare(sequence, other.sequence) : byTime;
    }
  }

  /** Creates an empty queue whose wall clock starts at {@code epoch}. */
  public EventQueue(Instant epoch) {
    this.epoch = epoch;
  }

  /**
   * Schedules an action to run after a delay. If the delay is zero or negative, the action runs at
   * the current time, after everything already scheduled for that time.
   */
  public void plan(Duration delay, Runnable action) {
    planNanos(TimeUnit.NANOSECONDS.convert(delay), action);
  }

  /** Schedules an action to run after a delay in nanoseconds. */
  void planNanos(long delay, Runnable action) {
    long bounded = Math.clamp(delay, 0, Long.MAX_VALUE - nowNanos);
    events.add(new Event(nowNanos + bounded, planned++, action));
  }

  /** Returns the current virtual time. */
  public Now now() {
    return new Now(nowNanos, epoch.plusNanos(nowNanos));
  }

  /** Returns the virtual time elapsed since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(nowNanos);
  }

  /** Returns the virtual time elapsed since the start, in nanoseconds. */
  long elapsedNanos() {
    return nowNanos;
  }

  /** Returns the number of events executed so far. */
  public long executed() {
    return executed;
  }

  /** Advances time by {@code duration}, executing all events that become due. */
  public void run(Duration duration) {
    long end = nowNanos + duration.toNanos();
    for (Event next = events.peek(); next != null && next.atNanos <= end; next = events.peek()) {
      step();
    }
    nowNanos = end;
  }

  /** Advances time to the next event and executes it. Returns false if there is none. */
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
