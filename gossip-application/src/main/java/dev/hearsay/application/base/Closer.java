// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import java.util.ArrayDeque;
import java.util.Deque;

/** Closes registered resources in reverse order. Not thread-safe. */
@InternalApi
public final class Closer implements AutoCloseable {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  /**
   * Registers {@code resource} to be closed.
   *
   * @return {@code resource}
   */
  public <T extends AutoCloseable> T register(T resource) {
    resources.push(resource);
    return resource;
  }

  /**
   * Closes all resources, even if one of them fails. Closing twice has no effect. An interrupt is
   * deferred, so that it does not cut the remaining steps short.
   *
   * @throws IllegalStateException if a resource could not be closed; the cause is the first
   *     failure, and later ones are suppressed
   * @throws Error if closing a resource threw an error, which takes precedence over exceptions
   */
  @Override
  public void close() {
    Throwable failure = null;
    boolean wasInterrupted = false;
    while (!resources.isEmpty()) {
      wasInterrupted |= Thread.interrupted();
      try {
        resources.pop().close();
      } catch (Exception | Error e) {
        if (failure == null) {
          failure = e;
        } else if (e instanceof Error && !(failure instanceof Error)) {
          suppress(failure, e);
          failure = e;
        } else {
          suppress(e, failure);
        }
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure != null) {
      throw new IllegalStateException("a resource could not be closed", failure);
    }
  }

  /**
   * Closes all resources after {@code failure}, which the caller then throws. A failure from
   * closing is added to {@code failure} as suppressed, so that it does not hide the cause.
   */
  public void closeAfter(Throwable failure) {
    try {
      close();
    } catch (IllegalStateException | Error secondary) {
      suppress(secondary, failure);
    }
  }

  /** Closes one resource after {@code failure}, like {@link #closeAfter(Throwable)}. */
  public static void closeAfter(Throwable failure, AutoCloseable resource) {
    Closer closer = new Closer();
    closer.register(resource);
    closer.closeAfter(failure);
  }

  /** An adapter may throw the same instance twice, and a throwable cannot suppress itself. */
  private static void suppress(Throwable secondary, Throwable failure) {
    if (!secondary.equals(failure) && !failure.equals(secondary.getCause())) {
      failure.addSuppressed(secondary);
    }
  }
}
