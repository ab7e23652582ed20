// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.port.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Scheduler}: each timer fires exactly once, never early, and never from
 * within the call that schedules it.
 *
 * <p>The port does not promise that timers fire on time, so that is not tested.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class SchedulerContract {

  private static final Duration SHORT = Duration.ofMillis(3);
  private static final Duration NEVER = Duration.ofDays(1);

  private record FiredTimer(String timer, Duration at, boolean withinSchedule) {}

  /** The thread that is currently executing {@link Scheduler#schedule}. */
  private final AtomicReference<@Nullable Thread> setter = new AtomicReference<>();

  private volatile Consumer<String> onTimer = timer -> {};
  private ResultQueue<FiredTimer> fired;
  private Scheduler<String> scheduler;

  /**
   * Creates the scheduler under test, which must pass each timer to {@code sink} when the timer
   * fires.
   */
  protected abstract Scheduler<String> scheduler(Consumer<? super String> sink);

  /** Returns the scheduler's current time, measured from an arbitrary fixed origin. */
  protected abstract Duration elapsed();

  /**
   * Returns whether {@link #elapsed} is more precise than whole milliseconds. The default is true.
   */
  protected boolean measuresFractionsOfAMillisecond() {
    return true;
  }

  /**
   * Runs the next event, for an adapter that uses virtual time.
   *
   * @return whether there was an event to run; the default is false, which suits real-time adapters
   */
  protected boolean letTimePass() {
    return false;
  }

  /**
   * Returns how long a test waits for a timer, in real time. The default is {@linkplain
   * dev.hearsay.testkit.contracts the contracts' timeout}.
   */
  protected Duration timeout() {
    return ContractTimeout.get();
  }

  @BeforeEach
  void begin() {
    fired = new ResultQueue<>(this::letTimePass, timeout());
    scheduler = scheduler(this::receive);
  }

  @Test
  void eachTimerFiresOnceWithItsValue() {
    List<String> timers = IntStream.range(0, 50).mapToObj(i -> "timer " + i).toList();

    timers.forEach(timer -> schedule(SHORT, timer));

    assertThat(next(timers.size())).containsExactlyInAnyOrderElementsOf(timers);
    awaitLaterTimer();
    assertThat(fired.remaining()).isEmpty();
  }

  @Test
  void equalTimersFireSeparately() {
    schedule(SHORT, "twice");
    schedule(SHORT, "twice");

    assertThat(next(2)).containsExactly("twice", "twice");
  }

  @Test
  void noTimerFiresEarly() {
    for (int millis = 1; millis <= 20; millis += 3) {
      Duration delay = Duration.ofMillis(millis);
      Duration setAt = elapsed();

      schedule(delay, "timer");

      assertThat(fired.next().at().minus(setAt)).isGreaterThanOrEqualTo(delay);
    }
  }

  @Test
  @DisplayName("a timer does not fire early together with a timer that is due")
  void pendingTimersKeepTheirOwnDelays() {
    Map<String, Duration> dueAt = new HashMap<>();
    for (int millis : List.of(9, 1, 10, 3, 2)) {
      dueAt.put("after " + millis, elapsed().plusMillis(millis));
      schedule(Duration.ofMillis(millis), "after " + millis);
    }

    assertThat(fired.next(dueAt.size()))
        .allSatisfy(
            timer -> assertThat(timer.at()).isGreaterThanOrEqualTo(dueAt.get(timer.timer())));
  }

  @Test
  @DisplayName("a delay is not rounded down to whole milliseconds")
  void fractionOfAMillisecondCounts() {
    assumeTrue(
        measuresFractionsOfAMillisecond(), "measuresFractionsOfAMillisecond() returns false");
    Duration delay = Duration.ofMillis(2).minusNanos(1_000);
    Duration setAt = elapsed();

    schedule(delay, "timer");

    assertThat(fired.next().at().minus(setAt)).isGreaterThanOrEqualTo(delay);
  }

  /** Each delay exceeds the range of a type that a scheduler might use for deadlines. */
  @Test
  @DisplayName("a long delay does not overflow into a short one")
  void longDelayDoesNotFireSoon() {
    schedule(Duration.ofMillis(1L << 31), "25 days");
    schedule(Duration.ofMillis(1L << 32), "50 days");
    schedule(Duration.ofNanos(Long.MAX_VALUE), "292 years");

    awaitLaterTimer();
  }

  @Test
  @DisplayName("the number of pending timers is not limited")
  void thousandsOfTimersCanBePending() {
    for (int i = 0; i < 5_000; i++) {
      schedule(NEVER, "never " + i);
    }

    awaitLaterTimer();
  }

  @Test
  void nonPositiveDelayFiresDespitePendingTimers() {
    schedule(NEVER, "never");
    assertThatCode(() -> schedule(Duration.ofSeconds(Long.MAX_VALUE), "never either"))
        .doesNotThrowAnyException();

    schedule(Duration.ZERO, "zero");
    schedule(Duration.ofMinutes(-1), "negative");
    schedule(Duration.ofSeconds(Long.MIN_VALUE), "most negative");

    assertThat(next(3)).containsExactlyInAnyOrder("zero", "negative", "most negative");
    assertThat(fired.remaining()).isEmpty();
  }

  @Test
  void scheduleNeverFiresATimerSynchronously() {
    schedule(Duration.ZERO, "zero");
    schedule(Duration.ofMillis(-1), "negative");

    assertThat(fired.next(2)).noneMatch(FiredTimer::withinSchedule);
  }

  @Test
  void timerHandlerCanScheduleAnotherTimer() {
    onTimer =
        timer -> {
          if (timer.length() < 10) {
            schedule(SHORT, timer + "+");
          }
        };

    schedule(SHORT, "+");

    assertThat(next(10)).last().isEqualTo("+".repeat(10));
  }

  @Test
  void mappedSchedulerWrapsItsTimers() {
    Scheduler<Integer> mapped = scheduler.mapping(number -> "timer " + number);

    mapped.schedule(NEVER, 6);
    mapped.schedule(SHORT, 7);

    assertThat(next(1)).containsExactly("timer 7");
  }

  private void schedule(Duration delay, String timer) {
    setter.set(Thread.currentThread());
    scheduler.schedule(delay, timer);
    setter.set(null);
  }

  private void receive(String timer) {
    boolean withinSchedule = Thread.currentThread().equals(setter.get());
    fired.accept(new FiredTimer(timer, elapsed(), withinSchedule));
    onTimer.accept(timer);
  }

  private List<String> next(int count) {
    return fired.next(count).stream().map(FiredTimer::timer).toList();
  }

  /** Sets a timer that fires after all short ones, and checks that it is the next to fire. */
  private void awaitLaterTimer() {
    schedule(SHORT.multipliedBy(2), "last");
    assertThat(next(1)).containsExactly("last");
  }
}
