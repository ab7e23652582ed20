// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class ThreadPoolTest {

  private static final Duration NEVER = Duration.ofDays(1);

  private final List<Thread> started = new CopyOnWriteArrayList<>();
  private final BlockingQueue<Throwable> uncaught = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  private Thread newThread(Runnable task) {
    Thread thread = Threads.unstarted("test", task);
    thread.setUncaughtExceptionHandler((failed, thrown) -> uncaught.add(thrown));
    started.add(thread);
    return thread;
  }

  @Test
  void blockedTasksDelayNoOtherTaskBelowTheLimit() throws Exception {
    try (ThreadPool pool = new ThreadPool(this::newThread, 21, NEVER)) {
      IntStream.range(0, 20).forEach(_ -> pool.execute(gate::join));

      assertThat(pool.submit(() -> gate.complete(null)).get()).isTrue();
    }
  }

  @Test
  void tasksBeyondTheLimitWaitInOrder() {
    List<Integer> seen = new ArrayList<>();
    try (ThreadPool pool = new ThreadPool(this::newThread, 1, NEVER)) {
      pool.execute(gate::join);
      IntStream.range(0, 100).forEach(i -> pool.execute(() -> seen.add(i)));
      gate.complete(null);
    }

    assertThat(seen).hasSize(100).isSorted();
    assertThat(started).hasSize(1);
  }

  @Test
  void burstStartsOneThreadAtATime() {
    ThreadFactory slowToStart =
        work ->
            newThread(() -> {
              gate.join();
              work.run();
            });
    try (ThreadPool pool = new ThreadPool(slowToStart, 100, NEVER)) {
      IntStream.range(0, 100).forEach(_ -> pool.execute(() -> {}));
      int threads = started.size();
      gate.complete(null);

      assertThat(threads).isOne();
    }
  }

  @Test
  void noTaskIsLostWhileIdleThreadsEnd() throws Exception {
    try (ThreadPool pool = new ThreadPool(this::newThread, 1, Duration.ofNanos(20_000))) {
      for (int i = 0; i < 500; i++) {
        assertThat(pool.submit(() -> true).get()).isTrue();
      }
      started.getLast().join();
    }
  }

  @Test
  void releasedPoolEndsItsThreadsButStillRunsTasks() throws Exception {
    ThreadPool pool = new ThreadPool(this::newThread, 1, NEVER);
    Thread first = pool.submit(Thread::currentThread).get();

    pool.release();
    first.join();

    assertThat(pool.submit(Thread::currentThread).get()).isNotSameAs(first);
  }

  @Test
  void neitherAnExceptionNorAnInterruptAffectsTheNextTask() throws Exception {
    try (ThreadPool pool = new ThreadPool(this::newThread, 1, NEVER)) {
      pool.execute(gate::join);
      pool.execute(() -> Thread.currentThread().interrupt());
      Future<Boolean> wasInterrupted = pool.submit(Thread::interrupted);
      gate.cancel(false);

      assertThat(wasInterrupted.get()).isFalse();
      assertThat(uncaught.take()).isInstanceOf(CancellationException.class);
    }
  }

  @Test
  void taskWaitsForABusyThreadIfTheSystemAllowsNoMore() throws Exception {
    ThreadFactory onlyOne =
        work -> {
          if (!started.isEmpty()) {
            gate.complete(null);
            throw new OutOfMemoryError("unable to create native thread");
          }
          return newThread(work);
        };
    try (ThreadPool pool = new ThreadPool(onlyOne, 2, NEVER)) {
      pool.execute(gate::join);

      assertThat(pool.submit(Thread::currentThread).get()).isSameAs(started.getFirst());
    }
  }

  @Test
  void immediateShutdownInterruptsRunningTasksAndDropsTheOthers() {
    try (ThreadPool pool = new ThreadPool(this::newThread, 1, NEVER)) {
      Future<?> running =
          pool.submit(() -> {
            gate.complete(null);
            return uncaught.take();
          });
      Runnable waiting = () -> {};
      pool.execute(waiting);
      gate.join();

      assertThat(pool.shutdownNow()).containsExactly(waiting);
      assertThatThrownBy(running::get).hasCauseInstanceOf(InterruptedException.class);
      assertThat(pool.offer(waiting)).isFalse();
    }
  }

  @Test
  void applicationThatBlocksEveryThreadDoesNotDeadlock() throws Exception {
    try (ThreadPool pool = Threads.applicationPool("test")) {
      IntStream.range(0, Threads.MAX_APPLICATION_THREADS).forEach(_ -> pool.execute(gate::join));
      try {
        assertThat(pool.submit(Thread::currentThread).get().isVirtual()).isTrue();
        assertThat(pool.submit(Threads::ownsCurrentThread).get()).isTrue();
      } finally {
        gate.complete(null);
      }
    }
  }

  @Test
  void applicationsVirtualThreadIsNotOwnedWhateverItsName() throws Exception {
    FutureTask<Boolean> isOwned = new FutureTask<>(Threads::ownsCurrentThread);

    Thread.ofVirtual().name(Threads.nameOf("main")).start(isOwned);

    assertThat(isOwned.get()).isFalse();
  }
}
