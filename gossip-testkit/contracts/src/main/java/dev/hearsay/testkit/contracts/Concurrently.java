// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Calls an adapter from several threads at the same time. */
final class Concurrently {

  private static final int THREADS = 4;

  private Concurrently() {}

  /**
   * Runs a task on each of several threads, and passes it the thread's index.
   *
   * @throws AssertionError if a task throws anything
   */
  static void run(IntConsumer task) {
    Phaser start = new Phaser(THREADS);
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory())) {
      List<CompletableFuture<Void>> tasks =
          IntStream.range(0, THREADS)
              .mapToObj(index ->
                  CompletableFuture.runAsync(
                      () -> {
                        start.arriveAndAwaitAdvance();
                        task.accept(index);
                      },
                      threads))
              .toList();
      tasks.forEach(Concurrently::join);
    }
  }

  /** Waits for a task, and reports its failure as a failed assertion. */
  static void join(CompletableFuture<Void> task) {
    try {
      task.join();
    } catch (CompletionException failed) {
      throw new AssertionError("Another thread failed: " + failed.getCause(), failed.getCause());
    }
  }
}
