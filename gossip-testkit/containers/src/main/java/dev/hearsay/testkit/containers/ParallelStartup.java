// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import dev.hearsay.application.base.Closer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;

/**
 * Starts containers in parallel, each after its dependencies and only once. Unlike {@link
 * Startables}, it can be interrupted, and it does not return while a container is still starting,
 * because such a container cannot be removed.
 */
final class ParallelStartup {
  /** How long containers get to abandon their startup after an interrupt. */
  private static final int ABORT_SECONDS = 20;

  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(
          Thread.ofPlatform().name("hearsay-startup-", 0).daemon().factory());
  private final Map<Startable, CompletableFuture<Void>> startups = new HashMap<>();

  private ParallelStartup() {}

  /**
   * Starts the containers, and throws the exception of one that fails to start.
   *
   * @throws IllegalStateException if this thread is interrupted; the interrupt status stays set
   */
  static void run(Collection<? extends Startable> containers) {
    ParallelStartup startup = new ParallelStartup();
    try {
      Waiting.resultOf("starting containers", startup.startAll(containers));
    } finally {
      startup.abort();
    }
  }

  private CompletableFuture<Void> startAll(Collection<? extends Startable> containers) {
    return CompletableFuture.allOf(
        containers.stream().map(this::startOnce).toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> startOnce(Startable container) {
    CompletableFuture<Void> startup = startups.get(container);
    if (startup == null) {
      startup = startAll(container.getDependencies()).thenRunAsync(() -> start(container), threads);
      startups.put(container, startup);
    }
    return startup;
  }

  /** Removes a container whose startup is aborted, which Testcontainers then fails to do. */
  private void start(Startable container) {
    try (Closer cleanup = new Closer()) {
      try {
        container.start();
      } finally {
        if (threads.isShutdown()) {
          cleanup.register(container);
        }
      }
    }
  }

  /** Interrupts the startups that are still in progress, and waits for them to end. */
  private void abort() {
    boolean wasInterrupted = Thread.interrupted();
    threads.shutdownNow();
    try {
      var _ = threads.awaitTermination(ABORT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException again) {
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
