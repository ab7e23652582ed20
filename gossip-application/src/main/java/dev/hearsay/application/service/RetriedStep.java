// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.eventloop.EventLoop;
import dev.hearsay.application.follower.RefusedBlockException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A step of a followed channel that may fail. It is repeated at once, because many failures are
 * brief, and then once per second. One thread at a time makes attempts.
 */
final class RetriedStep {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Supplier<String> action;
  private final EventLoop loop;
  private final Runnable onDue;
  private volatile boolean isPaused;
  private volatile @Nullable Failure failure;

  /** The latest failure, with a sentence for the application. */
  record Failure(String reason, Throwable cause) {}

  /** The step's work, which may throw anything. */
  interface Work {
    void run() throws Exception;
  }

  /**
   * Creates a step that has not failed.
   *
   * @param action completes the sentence "cannot …"
   * @param onDue runs on the loop when the next attempt is due
   */
  RetriedStep(Supplier<String> action, EventLoop loop, Runnable onDue) {
    this.action = action;
    this.loop = loop;
    this.onDue = onDue;
  }

  /** Runs the work unless the step must pause, and returns whether it has succeeded. */
  boolean attempt(Work work) {
    if (isPaused) {
      return false;
    }
    try {
      work.run();
      succeeded();
      return true;
    } catch (RefusedBlockException verdict) {
      throw verdict;
    } catch (Throwable thrown) { // Anything uncaught would end the retries.
      Thread.interrupted();
      pauseAfter(CallbackFailure.printable(thrown));
      return false;
    }
  }

  /** Records that the work has made progress, so that its next failure counts as the first. */
  void succeeded() {
    failure = null;
  }

  private void pauseAfter(Throwable cause) {
    Duration pause = failure == null ? Duration.ZERO : PAUSE;
    failure =
        new Failure("cannot %s, and will try again: %s".formatted(action.get(), cause), cause);
    isPaused = true;
    loop.after(
        pause,
        () -> {
          isPaused = false;
          onDue.run();
        });
  }

  boolean isPaused() {
    return isPaused;
  }

  Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }
}
