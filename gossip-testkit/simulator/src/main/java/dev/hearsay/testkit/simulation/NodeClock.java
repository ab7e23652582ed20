// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The clocks on one node's machine. Without faults, they show the virtual time.
 *
 * <p>A jump moves only the wall clock, as when the time of day is corrected. A drift makes both the
 * wall clock and the monotonic clock run faster or slower, so timers fire early or late. Multiple
 * jumps and drifts add up, and each can be undone individually.
 */
public final class NodeClock {

  private static final int WHOLE = 1_000;
  private static final Duration LONGEST_TIMER = Duration.ofDays(36_500);

  private final EventQueue events;

  /** The virtual time and this clock's reading at the moment when the drift last changed. */
  private long trueAnchor;

  private long shownAnchor;
  private int drift;
  private Duration offset = Duration.ZERO;

  NodeClock(EventQueue events) {
    this.events = events;
    this.trueAnchor = events.elapsedNanos();
    this.shownAnchor = trueAnchor;
  }

  /** Returns the current reading of both clocks. */
  public Now now() {
    Now real = events.now();
    long shown = elapsedNanos();
    return new Now(shown, real.wall().plusNanos(shown - real.elapsedNanos()).plus(offset));
  }

  /** Moves the wall clock forward, or back if {@code distance} is negative. */
  public void jump(Duration distance) {
    offset = offset.plus(distance);
  }

  /**
   * Makes both clocks run faster than virtual time from now on, by the given number of parts per
   * thousand. A negative value slows them down.
   *
   * @throws IllegalArgumentException if the clocks would stop or run backward
   */
  public void drift(int perThousand) {
    if (drift + perThousand <= -WHOLE) {
      throw new IllegalArgumentException(
          "a drift of " + (drift + perThousand) + " parts per thousand leaves no time");
    }
    shownAnchor = elapsedNanos();
    trueAnchor = events.elapsedNanos();
    drift += perThousand;
  }

  /**
   * Returns a scheduler that passes its timers to {@code sink} when they are due according to this
   * clock.
   */
  <T> Scheduler<T> into(Consumer<? super T> sink) {
    return (delay, timer) -> {
      Duration bounded = delay.compareTo(LONGEST_TIMER) < 0 ? delay : LONGEST_TIMER;
      long nanos = bounded.isNegative() ? 0 : bounded.toNanos();
      planFor(elapsedNanos() + nanos, () -> sink.accept(timer));
    };
  }

  /**
   * Schedules an action for a time on this clock, and reschedules the action if the clock slows
   * down in the meantime.
   */
  private void planFor(long dueNanos, Runnable action) {
    events.planNanos(
        trueNanos(dueNanos - elapsedNanos()),
        () -> {
          if (elapsedNanos() < dueNanos) {
            planFor(dueNanos, action);
          } else {
            action.run();
          }
        });
  }

  private long elapsedNanos() {
    long since = events.elapsedNanos() - trueAnchor;
    return shownAnchor + since + since / WHOLE * drift + since % WHOLE * drift / WHOLE;
  }

  /**
   * Returns how much virtual time must pass for this clock to advance by {@code nanos}. The result
   * is rounded up.
   */
  private long trueNanos(long nanos) {
    if (drift == 0 || nanos <= 0) {
      return nanos;
    }
    long rate = (long) WHOLE + drift;
    return nanos / rate * WHOLE + Math.ceilDiv(nanos % rate * WHOLE, rate);
  }
}
