// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.Offload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link Offload}: each job produces one result, results within an offload lane
 * stay in order, and exceptions are reported. An offload lane is a key shared by jobs that must run
 * in order.
 *
 * <p>Behavior that the port does not promise, such as timing or ordering across lanes, is not
 * tested.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class OffloadContract {

  private static final int JOBS = 300;
  private static final int LANES = 7;

  /** The thread that is currently executing {@link Offload#submit}. */
  private final AtomicReference<@Nullable Thread> submitter = new AtomicReference<>();

  private final List<String> answersWithinSubmit = new ArrayList<>();
  private volatile Consumer<String> onAnswer = answer -> {};
  private ResultQueue<String> answers;
  private ResultQueue<Throwable> failures;
  private Offload<String> offload;

  /**
   * Creates the offload under test.
   *
   * @param answers receives the job results
   * @param failures receives the exceptions thrown by jobs, unless {@link Offload#submit} throws
   *     them itself
   */
  protected abstract Offload<String> offload(
      Consumer<? super String> answers, Consumer<? super Throwable> failures);

  /**
   * Runs the next event, for an adapter that uses virtual time.
   *
   * @return whether there was an event to run; the default is false, which suits real-time adapters
   */
  protected boolean letTimePass() {
    return false;
  }

  /**
   * Returns how long a test waits for a result, in real time. The default is {@linkplain
   * dev.hearsay.testkit.contracts the contracts' timeout}.
   */
  protected Duration timeout() {
    return ContractTimeout.get();
  }

  @BeforeEach
  void begin() {
    answers = new ResultQueue<>(this::letTimePass, timeout());
    failures = new ResultQueue<>(this::letTimePass, timeout());
    offload = offload(this::receive, failures);
  }

  @Test
  void eachJobProducesOneResult() {
    for (int i = 0; i < JOBS; i++) {
      submit("lane " + i % LANES, "job " + i);
    }

    assertThat(answers.next(JOBS)).doesNotHaveDuplicates();
    awaitOneMoreAnswerOfEachLane();
    assertThat(answers.remaining()).isEmpty();
  }

  @Test
  void resultsInALaneArriveInSubmissionOrder() {
    for (int i = 0; i < JOBS; i++) {
      submit(new Lane(i % LANES), "job " + i);
    }

    List<String> received = answers.next(JOBS);

    for (int lane = 0; lane < LANES; lane++) {
      List<String> submitted = new ArrayList<>();
      for (int i = lane; i < JOBS; i += LANES) {
        submitted.add("job " + i);
      }
      assertThat(received.stream().filter(submitted::contains)).isEqualTo(submitted);
    }
  }

  /** The jobs that update a node's trusted CAs depend on the effects of earlier jobs. */
  @Test
  @DisplayName("the jobs of a lane run once each, one after another, in submission order")
  void jobsInALaneRunInSubmissionOrder() {
    List<Integer> steps = new CopyOnWriteArrayList<>();
    for (int i = 0; i < JOBS; i++) {
      int start = 2 * i;
      submit(
          "lane",
          () -> {
            steps.add(start);
            steps.add(start + 1);
            return "done";
          });
    }

    answers.next(JOBS);

    assertThat(steps).isEqualTo(IntStream.range(0, 2 * JOBS).boxed().toList());
  }

  @Test
  @DisplayName("a short job produces one result, which does not overtake earlier ones in its lane")
  void shortJobsKeepTheirPlaceInALane() {
    List<String> jobs = IntStream.range(0, JOBS).mapToObj(i -> "job " + i).toList();

    for (int i = 0; i < JOBS; i += 2) {
      submit("lane", jobs.get(i));
      String next = jobs.get(i + 1);
      offload.submitShort("lane", () -> next);
    }

    assertThat(answers.next(JOBS)).isEqualTo(jobs);
  }

  @Test
  @DisplayName("a short job's exception is reported")
  void failedShortJobReportsItsException() {
    offload.submitShort("lane", () -> "result");
    assertThat(answers.next()).isEqualTo("result");

    try {
      offload.submitShort("lane", OffloadContract::fail);
    } catch (IllegalStateException thrown) {
      failures.accept(thrown);
    }

    assertThat(failures.next()).hasMessageContaining("thrown by the job");
    assertThat(answers.remaining()).isEmpty();
  }

  @Test
  void thousandsOfLanesAreSupported() {
    int lanes = 5_000;
    for (int i = 0; i < lanes; i++) {
      submit(new Lane(i), "job " + i);
    }

    assertThat(answers.next(lanes)).doesNotHaveDuplicates();
  }

  @Test
  void submitNeverDeliversAResultSynchronously() {
    for (int i = 0; i < LANES; i++) {
      submit(new Lane(i), "job " + i);
    }

    assertThat(answers.next(LANES)).hasSize(LANES);
    assertThat(answersWithinSubmit).isEmpty();
  }

  @Test
  void resultHandlerCanSubmitAnotherJob() {
    onAnswer =
        answer -> {
          if (answer.length() < 10) {
            submit("lane", answer + "+");
          }
        };

    submit("lane", "+");

    assertThat(answers.next(10)).last().isEqualTo("+".repeat(10));
  }

  @Test
  void failedJobReportsItsExceptionAndNoResult() {
    submit("lane", OffloadContract::fail);

    assertThat(failures.next()).hasMessageContaining("thrown by the job");
    assertThat(answers.remaining()).isEmpty();
  }

  private static String fail() {
    throw new IllegalStateException("thrown by the job");
  }

  private void submit(Object lane, String answer) {
    submit(lane, () -> answer);
  }

  private void submit(Object lane, Supplier<String> job) {
    submitter.set(Thread.currentThread());
    try {
      offload.submit(lane, job);
    } catch (IllegalStateException thrown) {
      failures.accept(thrown);
    } finally {
      submitter.set(null);
    }
  }

  private void receive(String answer) {
    if (Thread.currentThread().equals(submitter.get())) {
      answersWithinSubmit.add(answer);
    }
    answers.accept(answer);
    onAnswer.accept(answer);
  }

  /**
   * Submits one more job to each lane and waits for the results. Jobs within a lane run in order,
   * so all earlier results have arrived by then.
   */
  private void awaitOneMoreAnswerOfEachLane() {
    for (int lane = 0; lane < LANES; lane++) {
      submit("lane " + lane, "last of " + lane);
    }
    assertThat(answers.next(LANES)).allMatch(answer -> answer.startsWith("last of"));
  }

  /**
   * A lane key. Each job gets a new instance, to check that the adapter compares keys with {@code
   * equals}.
   */
  private record Lane(int number) {}
}
