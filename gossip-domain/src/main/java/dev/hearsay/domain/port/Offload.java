// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An executor that runs slow work outside the node loop, such as signature operations, identity
 * validation and block verification.
 *
 * <p>Each job produces one result, which is delivered to the node as an input. Jobs in the same
 * lane run one at a time, and their results are delivered in submission order. There is no ordering
 * across lanes. A job must not access the node's state.
 *
 * <p>Not promised: a timeout for jobs, or delivery of results after the node has stopped.
 *
 * @param <A> the type of the results, which are delivered as inputs
 */
public interface Offload<A> {
  /** A lane that has one job at a time, which may block indefinitely, for example on a disk. */
  @InternalApi
  interface BlockingLane {}

  /**
   * Submits a job.
   *
   * @param lane the ordering key; jobs with equal keys deliver their results in order
   * @param job the computation, which must report a failure in its result. If the job throws an
   *     exception, the node stops
   */
  void submit(Object lane, Supplier<? extends A> job);

  /**
   * Submits a job, as {@link #submit} does. This variant is for jobs that take no longer to run
   * than it takes to wake another thread. The node may run such a job on its own thread when it is
   * otherwise idle. The result is still delivered as an input.
   */
  default void submitShort(Object lane, Supplier<? extends A> job) {
    submit(lane, job);
  }

  /**
   * Returns an executor that submits jobs to {@code target} and applies {@code function} to their
   * results.
   */
  static <A, B> Offload<A> mapping(Offload<B> target, Function<? super A, ? extends B> function) {
    return new Offload<>() {
      @Override
      public void submit(Object lane, Supplier<? extends A> job) {
        target.submit(lane, () -> function.apply(job.get()));
      }

      @Override
      public void submitShort(Object lane, Supplier<? extends A> job) {
        target.submitShort(lane, () -> function.apply(job.get()));
      }
    };
  }
}
