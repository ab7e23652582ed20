// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A utility that waits for a {@link CompletionStage}. Intended for callers that prefer to block.
 */
public final class Await {

  private Await() {}

  /**
   * Waits until {@code stage} completes and returns its result. If the stage failed, its exception,
   * such as {@link UnknownChannelException}, is thrown unwrapped.
   *
   * @param timeout the maximum time to wait
   * @throws TimeoutException if the stage did not complete in time; the command may still be
   *     executed
   * @throws InterruptedException if the caller is interrupted while waiting
   */
  public static <T> T result(CompletionStage<T> stage, Duration timeout)
      throws TimeoutException, InterruptedException {
    Arguments.requirePresent("stage", stage);
    Arguments.requirePresent("timeout", timeout);
    try {
      return stage
          .toCompletableFuture()
          .get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw unchecked(failed.getCause());
    }
  }

  private static RuntimeException unchecked(@Nullable Throwable cause) {
    return switch (cause) {
      case RuntimeException exception -> exception;
      case Error error -> throw error;
      case null -> new IllegalStateException("a stage failed without a cause");
      default -> new IllegalStateException(cause);
    };
  }
}
