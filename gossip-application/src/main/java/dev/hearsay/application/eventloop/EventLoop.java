// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.eventloop;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Runs the actions of state machines one at a time, so that the state machines need neither threads
 * nor locks. A real node uses a {@link ThreadLoop}. The simulator runs the same state machines on a
 * loop in virtual time.
 */
public interface EventLoop {

  /** Returns the current time. */
  Now now();

  /** Returns the source of randomness for the state machines on this loop. */
  Randomness randomness();

  /**
   * Runs an action after a delay, and never from within this call. Actions without a delay run in
   * order. Thread-safe.
   */
  void after(Duration delay, Runnable action);

  /** Runs an action as soon as no other action is running, and waits for it. Thread-safe. */
  void call(Runnable action);

  /** Returns whether the calling thread is running an action, which must not wait for the loop. */
  default boolean isCurrentThread() {
    return false;
  }

  /** Returns how long the current action has blocked the loop. Thread-safe. */
  default Duration blockedFor() {
    return Duration.ZERO;
  }

  /** Drops all delayed actions, including future ones, if keeping them would hold a thread. */
  default void cancelTimers() {}

  /** Runs an action without a delay, as {@link #after} does. Thread-safe. */
  default void execute(Runnable action) {
    after(Duration.ZERO, action);
  }

  /** Passes the result of a stage to an action on this loop, or throws its failure on this loop. */
  default <T> void when(CompletionStage<T> stage, Consumer<? super T> action) {
    when(
        stage,
        action,
        failure -> {
          throw failure;
        });
  }

  /** Passes the result of a stage, or the exception with which it failed, to this loop. */
  default <T> void when(
      CompletionStage<T> stage, Consumer<? super T> action, Consumer<RuntimeException> onFailure) {
    var _ =
        stage.whenComplete((result, thrown) ->
            execute(() -> {
              switch (thrown instanceof CompletionException ? thrown.getCause() : thrown) {
                case null -> action.accept(result);
                case RuntimeException failure -> onFailure.accept(failure);
                case Error fatal -> throw fatal;
                default -> onFailure.accept(new CompletionException(thrown));
              }
            }));
  }
}
