// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.port.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link SchedulerContract} accepts a correct scheduler and detects faulty ones. */
class SchedulerContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    LOSES_EVERY_TENTH_TIMER(SchedulerContract::eachTimerFiresOnceWithItsValue),
    FIRES_TWICE(SchedulerContract::eachTimerFiresOnceWithItsValue),
    MERGES_EQUAL_TIMERS(SchedulerContract::equalTimersFireSeparately),
    FIRES_WITHIN_SCHEDULE(SchedulerContract::scheduleNeverFiresATimerSynchronously),
    IGNORES_TIMERS_WHILE_FIRING(SchedulerContract::timerHandlerCanScheduleAnotherTimer),
    IGNORES_MAPPED_TIMERS(SchedulerContract::mappedSchedulerWrapsItsTimers),
    FIRES_EARLY(SchedulerContract::noTimerFiresEarly),
    MAPS_WITHOUT_THE_DELAY(SchedulerContract::mappedSchedulerWrapsItsTimers),
    JOINS_A_TIMER_THAT_IS_DUE_SLIGHTLY_EARLIER(SchedulerContract::pendingTimersKeepTheirOwnDelays),
    ROUNDS_DOWN_TO_MILLISECONDS(SchedulerContract::fractionOfAMillisecondCounts),
    CASTS_MILLISECONDS_TO_INT(SchedulerContract::longDelayDoesNotFireSoon),
    HOLDS_ONLY_1024_TIMERS(SchedulerContract::thousandsOfTimersCanBePending),
    IGNORES_ELAPSED_DELAYS(SchedulerContract::nonPositiveDelayFiresDespitePendingTimers),
    OVERFLOWS_ON_LONG_DELAYS(SchedulerContract::nonPositiveDelayFiresDespitePendingTimers),
    WAITS_FOR_EARLIER_TIMERS(SchedulerContract::nonPositiveDelayFiresDespitePendingTimers);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<SchedulerContract> test;

    Bug(Consumer<SchedulerContract> test) {
      this.test = test;
    }
  }

  @Nested
  class WithACorrectScheduler extends Contract {
    WithACorrectScheduler() {
      super(null);
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    Contract contract = new Contract(bug);
    contract.begin();

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  /** The contract for a scheduler that advances to its next timer each time the test waits. */
  static class Contract extends SchedulerContract implements Scheduler<String> {
    private static final Duration LONGEST = Duration.ofDays(1_000);

    private record Timer(Duration at, long number, String value) {}

    private final @Nullable Bug bug;
    private final PriorityQueue<Timer> timers =
        new PriorityQueue<>(Comparator.comparing(Timer::at).thenComparingLong(Timer::number));
    private Consumer<? super String> sink = timer -> {};
    private Duration now = Duration.ofNanos(1);
    private long scheduled;
    private boolean firing;

    Contract(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    protected Scheduler<String> scheduler(Consumer<? super String> given) {
      sink = given;
      return this;
    }

    @Override
    public void schedule(Duration delay, String timer) {
      scheduled++;
      if (bug == Bug.FIRES_WITHIN_SCHEDULE && !delay.isPositive()) {
        sink.accept(timer);
      } else if (!loses(delay, timer)) {
        timers.add(new Timer(dueAt(delay), scheduled, timer));
      }
    }

    private boolean loses(Duration delay, String timer) {
      return switch (bug) {
        case LOSES_EVERY_TENTH_TIMER -> scheduled % 10 == 0;
        case MERGES_EQUAL_TIMERS -> timers.stream().map(Timer::value).anyMatch(timer::equals);
        case HOLDS_ONLY_1024_TIMERS -> timers.size() >= 1_024;
        case IGNORES_TIMERS_WHILE_FIRING -> firing;
        case IGNORES_ELAPSED_DELAYS -> !delay.isPositive();
        case null, default -> false;
      };
    }

    private Duration dueAt(Duration delay) {
      Duration correct =
          delay.isNegative() ? now : now.plus(Collections.min(List.of(delay, LONGEST)));
      return switch (bug) {
        case FIRES_EARLY -> correct.minusNanos(1);
        case ROUNDS_DOWN_TO_MILLISECONDS -> now.plusMillis(correct.minus(now).toMillis());
        case CASTS_MILLISECONDS_TO_INT -> now.plus(asInt(correct.minus(now)));
        case JOINS_A_TIMER_THAT_IS_DUE_SLIGHTLY_EARLIER ->
            timers.stream()
                .map(Timer::at)
                .filter(correct.minusMillis(1)::equals)
                .findAny()
                .orElse(correct);
        case OVERFLOWS_ON_LONG_DELAYS -> now.plusNanos(delay.toNanos());
        case WAITS_FOR_EARLIER_TIMERS ->
            timers.stream().map(Timer::at).max(Duration::compareTo).orElse(correct);
        case null, default -> correct;
      };
    }

    private static Duration asInt(Duration delay) {
      int millis = (int) delay.toMillis();
      return Duration.ofMillis(millis);
    }

    @Override
    public <R> Scheduler<R> mapping(Function<? super R, ? extends String> wrap) {
      return switch (bug) {
        case IGNORES_MAPPED_TIMERS -> (delay, timer) -> {};
        case MAPS_WITHOUT_THE_DELAY -> (delay, timer) -> schedule(Duration.ZERO, wrap.apply(timer));
        case null, default -> Scheduler.super.mapping(wrap);
      };
    }

    @Override
    protected boolean letTimePass() {
      Timer next = timers.poll();
      if (next != null) {
        now = next.at();
        firing = true;
        Collections.nCopies(bug == Bug.FIRES_TWICE ? 2 : 1, next.value()).forEach(sink);
        firing = false;
      }
      return next != null;
    }

    @Override
    protected Duration elapsed() {
      return now;
    }

    @Override
    protected Duration timeout() {
      return Duration.ZERO;
    }
  }
}
