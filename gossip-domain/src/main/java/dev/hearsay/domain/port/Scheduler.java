// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import java.time.Duration;
import java.util.function.Function;

/**
 * A scheduler that delivers a timer to the node as an input after a delay.
 *
 * <p>Timers are values rather than callbacks, so that they can be recorded and replayed. They
 * cannot be canceled. Instead, when a timer fires, the component that set it checks whether the
 * timer is still relevant.
 *
 * <p>Not promised: exact timing. A timer never fires early, but may fire late.
 *
 * @param <T> the type of a component's timers
 */
@FunctionalInterface
public interface Scheduler<T> {

  /**
   * Schedules {@code timer} to fire once after {@code delay}, or immediately if the delay is zero
   * or negative.
   */
  void schedule(Duration delay, T timer);

  /**
   * Returns a scheduler that applies {@code wrap} to each timer and then passes it to this
   * scheduler.
   */
  default <R> Scheduler<R> mapping(Function<? super R, ? extends T> wrap) {
    return (delay, timer) -> schedule(delay, wrap.apply(timer));
  }
}
