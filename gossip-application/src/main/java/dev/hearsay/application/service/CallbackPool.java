// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.Deadline;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Runs tasks that call the application, and lets a closing node wait for them. Thread-safe. */
final class CallbackPool implements Executor {

  private final ThreadPool threads;
  private final Set<CompletableFuture<Void>> unfinished = ConcurrentHashMap.newKeySet();
  private final Map<Thread, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

  CallbackPool(String role) {
    this.threads = Threads.applicationPool(role);
  }

  @Override
  public void execute(Runnable task) {
    CompletableFuture<Void> finished = new CompletableFuture<>();
    unfinished.add(finished);
    try {
      threads.execute(() -> run(task, finished));
    } catch (OutOfMemoryError noThread) {
      finish(finished);
      throw noThread;
    }
  }

  private void run(Runnable task, CompletableFuture<Void> finished) {
    running.put(Thread.currentThread(), finished);
    try {
      task.run();
    } finally {
      running.remove(Thread.currentThread());
      finish(finished);
    }
  }

  private void finish(CompletableFuture<Void> finished) {
    unfinished.remove(finished);
    finished.complete(null);
  }

  /** Counts the caller's task as finished, because the task is about to wait for the node. */
  void stopWaitingForCaller() {
    CompletableFuture<Void> finished = running.get(Thread.currentThread());
    if (finished != null) {
      finish(finished);
    }
  }

  /** Ends each thread as soon as it is idle. Later tasks still run. */
  void release() {
    threads.release();
  }

  /** Waits for the tasks that were submitted so far, and returns whether all have finished. */
  boolean awaitTasks(Deadline deadline) {
    return List.copyOf(unfinished).stream().allMatch(deadline::awaitDone);
  }
}
