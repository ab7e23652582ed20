// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.platform.Deadline;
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

  /** A task that is queued or running. */
  private final class Task {
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    void finish() {
      unfinished.remove(this);
      finished.complete(null);
    }
  }

  private final ThreadPool threads;
  private final Set<Task> unfinished = ConcurrentHashMap.newKeySet();
  private final Map<Thread, Task> running = new ConcurrentHashMap<>();

  CallbackPool(String role) {
    this.threads = Threads.applicationPool(role);
  }

  @Override
  public void execute(Runnable work) {
    Task task = new Task();
    unfinished.add(task);
    try {
      threads.execute(() -> run(task, work));
    } catch (OutOfMemoryError noThread) {
      task.finish();
      throw noThread;
    }
  }

  private void run(Task task, Runnable work) {
    running.put(Thread.currentThread(), task);
    try {
      work.run();
    } finally {
      running.remove(Thread.currentThread());
      task.finish();
    }
  }

  /** Counts the caller's task as finished, because the task is about to wait for the node. */
  void stopWaitingForCaller() {
    Task task = running.get(Thread.currentThread());
    if (task != null) {
      task.finish();
    }
  }

  /** Counts the tasks that were submitted so far as finished, although they keep running. */
  void stopWaitingForAll() {
    unfinished.forEach(Task::finish);
  }

  /** Ends each thread as soon as it is idle. Later tasks still run. */
  void release() {
    threads.release();
  }

  /** Waits for the tasks that were submitted so far, and returns whether all have finished. */
  boolean awaitTasks(Deadline deadline) {
    return List.copyOf(unfinished).stream().allMatch(task -> deadline.awaitDone(task.finished));
  }
}
