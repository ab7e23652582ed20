// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * The commands that wait until a change to this node's StateInfo has been signed. A signer cannot
 * be canceled, so a command waits for at most five seconds.
 */
final class SignatureWaiters {

  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private record Waiter(long change, long sinceNanos, Runnable action) {}

  private final Scheduler<ChannelTimer.Kind> timers;
  private final Queue<Waiter> waiters = new ArrayDeque<>();
  private boolean isTimerSet;

  SignatureWaiters(Scheduler<ChannelTimer.Kind> timers) {
    this.timers = timers;
  }

  /** Adds an action that waits for a change, which is never older than the previous one. */
  void add(long change, Runnable action, Now now) {
    waiters.add(new Waiter(change, now.elapsedNanos(), action));
    setTimer(now);
  }

  boolean isEmpty() {
    return waiters.isEmpty();
  }

  /** Runs the actions that wait for a change up to the signed one. */
  void signed(long change) {
    releaseWhile(waiter -> waiter.change() <= change);
  }

  /** Runs all actions, because no signature will come soon. */
  void releaseAll() {
    releaseWhile(waiter -> true);
  }

  /** Runs the actions that have waited for too long. */
  void timerDue(Now now) {
    isTimerSet = false;
    releaseWhile(waiter -> now.hasPassed(TIMEOUT, waiter.sinceNanos()));
    setTimer(now);
  }

  private void releaseWhile(Predicate<Waiter> isReleased) {
    while (!waiters.isEmpty() && isReleased.test(waiters.element())) {
      waiters.remove().action().run();
    }
  }

  private void setTimer(Now now) {
    if (!isTimerSet && !waiters.isEmpty()) {
      isTimerSet = true;
      Duration waited = now.since(waiters.element().sinceNanos());
      timers.schedule(TIMEOUT.minus(waited), ChannelTimer.Kind.END_WAIT_FOR_SIGNATURE);
    }
  }
}
