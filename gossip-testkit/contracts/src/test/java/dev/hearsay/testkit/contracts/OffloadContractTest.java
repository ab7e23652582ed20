// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.port.Offload;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link OffloadContract} accepts a correct offload and detects faulty ones. */
class OffloadContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    LOSES_EVERY_TENTH_JOB(OffloadContract::eachJobProducesOneResult),
    ANSWERS_TWICE(OffloadContract::eachJobProducesOneResult),
    RUNS_JOBS_WITHIN_SUBMIT(OffloadContract::submitNeverDeliversAResultSynchronously),
    IGNORES_JOBS_WHILE_ANSWERING(OffloadContract::resultHandlerCanSubmitAnotherJob),
    RUNS_THE_LAST_JOB_FIRST(OffloadContract::resultsInALaneArriveInSubmissionOrder),
    COMPARES_LANES_BY_IDENTITY(OffloadContract::resultsInALaneArriveInSubmissionOrder),
    SERVES_ONLY_1000_LANES(OffloadContract::thousandsOfLanesAreSupported),
    RUNS_EACH_JOB_TWICE(OffloadContract::jobsInALaneRunInSubmissionOrder),
    ORDERS_ONLY_THE_RESULTS(OffloadContract::jobsInALaneRunInSubmissionOrder),
    LOSES_SHORT_JOBS(OffloadContract::shortJobsKeepTheirPlaceInALane),
    SHORT_JOBS_OVERTAKE_THEIR_LANE(OffloadContract::shortJobsKeepTheirPlaceInALane),
    HIDES_EXCEPTIONS_OF_SHORT_JOBS(OffloadContract::failedShortJobReportsItsException),
    HIDES_EXCEPTIONS(OffloadContract::failedJobReportsItsExceptionAndNoResult),
    ANSWERS_AFTER_AN_EXCEPTION(OffloadContract::failedJobReportsItsExceptionAndNoResult);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<OffloadContract> test;

    Bug(Consumer<OffloadContract> test) {
      this.test = test;
    }
  }

  @Nested
  class WithACorrectOffload extends Contract {
    WithACorrectOffload() {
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

  /** The contract for an offload that runs one job each time the test waits. */
  static class Contract extends OffloadContract {
    private final @Nullable Bug bug;
    private final Deque<Runnable> jobs = new ArrayDeque<>();
    private final Set<Object> lanes = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Runnable> newestFirst = new ArrayDeque<>();
    private int submitted;
    private boolean answering;

    Contract(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    protected Offload<String> offload(
        Consumer<? super String> answers, Consumer<? super Throwable> failures) {
      return new Offload<>() {
        @Override
        public void submit(Object lane, Supplier<? extends String> job) {
          Supplier<? extends String> scheduled = schedule(job);
          enqueue(lane, () -> run(scheduled, answers, failures));
        }

        @Override
        public void submitShort(Object lane, Supplier<? extends String> job) {
          switch (bug) {
            case LOSES_SHORT_JOBS -> {}
            case SHORT_JOBS_OVERTAKE_THEIR_LANE -> run(job, answers, failures);
            case HIDES_EXCEPTIONS_OF_SHORT_JOBS -> enqueue(lane, () -> run(job, answers, e -> {}));
            case null, default -> submit(lane, job);
          }
        }
      };
    }

    /** Returns what computes the job's result when the result is due. */
    private Supplier<? extends String> schedule(Supplier<? extends String> job) {
      if (bug == Bug.RUNS_EACH_JOB_TWICE) {
        return () -> List.of(job.get(), job.get()).getLast();
      }
      if (bug != Bug.ORDERS_ONLY_THE_RESULTS) {
        return job;
      }
      FutureTask<String> task = new FutureTask<>(job::get);
      newestFirst.push(task);
      return () -> {
        newestFirst.forEach(Runnable::run);
        newestFirst.clear();
        return task.state() == Future.State.SUCCESS ? task.resultNow() : job.get();
      };
    }

    private void enqueue(Object lane, Runnable job) {
      submitted++;
      boolean isNewLane = lanes.add(lane);
      boolean isLost =
          (bug == Bug.LOSES_EVERY_TENTH_JOB && submitted % 10 == 0)
              || (bug == Bug.IGNORES_JOBS_WHILE_ANSWERING && answering)
              || (bug == Bug.SERVES_ONLY_1000_LANES && lanes.size() > 1_000);
      if (bug == Bug.RUNS_JOBS_WITHIN_SUBMIT) {
        job.run();
      } else if (bug == Bug.RUNS_THE_LAST_JOB_FIRST
          || (bug == Bug.COMPARES_LANES_BY_IDENTITY && isNewLane)) {
        jobs.addFirst(job);
      } else if (!isLost) {
        jobs.addLast(job);
      }
    }

    private void run(
        Supplier<? extends String> job,
        Consumer<? super String> answers,
        Consumer<? super Throwable> failures) {
      answering = true;
      try {
        String answer = job.get();
        answers.accept(answer);
        if (bug == Bug.ANSWERS_TWICE) {
          answers.accept(answer);
        }
      } catch (IllegalStateException exception) {
        if (bug != Bug.HIDES_EXCEPTIONS) {
          failures.accept(exception);
        }
        if (bug == Bug.ANSWERS_AFTER_AN_EXCEPTION) {
          answers.accept("failed");
        }
      }
      answering = false;
    }

    @Override
    protected boolean letTimePass() {
      Runnable next = jobs.poll();
      if (next != null) {
        next.run();
      }
      return next != null;
    }

    @Override
    protected Duration timeout() {
      return Duration.ZERO;
    }
  }
}
