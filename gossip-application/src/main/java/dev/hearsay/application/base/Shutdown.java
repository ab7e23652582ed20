// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Releases a node's resources once, however many threads close the node. Thread-safe. */
@InternalApi
public final class Shutdown {

  /** A later caller does not wait forever, because it may hold a lock that the first one needs. */
  private static final Duration LATER_CALLER_TIMEOUT = Duration.ofMinutes(1);

  private final Closer resources;
  private final CompletableFuture<Void> termination;
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  /** The thread that is releasing the resources, which may call the application. */
  private volatile @Nullable Thread releasing;

  /**
   * Prepares the shutdown of a node.
   *
   * @param termination completed with the outcome when the resources have been released
   */
  public Shutdown(Closer resources, CompletableFuture<Void> termination) {
    this.resources = resources;
    this.termination = termination;
  }

  /**
   * Releases the resources on the calling thread, or waits for the thread that is doing so.
   *
   * @throws IllegalStateException if this call could not close a resource
   */
  public void run() {
    if (hasBegun.compareAndSet(false, true)) {
      release();
    } else if (!Thread.currentThread().equals(releasing)) {
      Deadline.after(LATER_CALLER_TIMEOUT).awaitDone(released);
    }
  }

  /** Releases the resources on a new thread, for a caller that the shutdown has to wait for. */
  public void runInBackground() {
    if (hasBegun.compareAndSet(false, true)) {
      try {
        var _ = CompletableFuture.runAsync(this::release, task -> Threads.start("shutdown", task));
      } catch (OutOfMemoryError noThread) {
        hasBegun.set(false); // The next caller releases the resources.
        throw noThread;
      }
    }
  }

  /** Returns whether the caller is in the middle of releasing the resources. */
  public boolean isCurrentThread() {
    return Thread.currentThread().equals(releasing) && !released.isDone();
  }

  private void release() {
    releasing = Thread.currentThread();
    try {
      resources.close();
    } catch (RuntimeException | Error failure) {
      termination.completeExceptionally(failure);
      throw failure;
    } finally {
      released.complete(null);
      termination.complete(null);
    }
  }
}
