// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.eventloop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class ThreadLoopTest {
  private final LoopThreads threads = new LoopThreads();
  private final ThreadLoop loop = new ThreadLoop("test", threads);
  private final List<Integer> seen = new ArrayList<>();

  @Test
  void actionsFromManyThreadsRunOneAtATimeAndInOrder() {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.execute(
          () -> IntStream.range(0, 5_000).forEach(i -> loop.execute(() -> seen.add(i))));
      threads.execute(() -> IntStream.range(0, 5_000).forEach(i -> loop.call(() -> seen.add(-1))));
    }
    loop.call(() -> seen.removeIf(i -> i < 0 && seen.size() == 10_000));

    assertThat(seen).hasSize(5_000).isSorted();
  }

  @Test
  void nestedCallRunsImmediatelyButANestedActionRunsAfterward() {
    loop.call(() -> {
      loop.execute(() -> seen.add(3));
      loop.call(() -> seen.add(1));
      seen.add(2);
    });
    loop.call(() -> seen.add(4));

    assertThat(seen).containsExactly(1, 2, 3, 4);
  }

  @Test
  void callerGetsTheExceptionAndTheLoopStillRunsTimers() {
    assertThatThrownBy(() -> loop.call(seen::removeFirst))
        .isInstanceOf(NoSuchElementException.class);

    CompletableFuture<String> thread = new CompletableFuture<>();
    loop.after(Duration.ofNanos(1), () -> thread.complete(Thread.currentThread().getName()));

    assertThat(thread.join()).isEqualTo("hearsay-test");
  }

  @Test
  void virtualThreadNeverOwnsTheLoop() {
    CompletableFuture<Thread> owner = new CompletableFuture<>();

    Thread.startVirtualThread(() -> loop.call(() -> owner.complete(Thread.currentThread())));

    assertThat(owner.join().isVirtual()).isFalse();
  }

  @Test
  void blockedOrCanceledLoopDoesNotAffectTheTimersOfAnotherLoop() {
    CompletableFuture<Void> fired = new CompletableFuture<>();
    loop.execute(fired::join);
    loop.cancelTimers();
    loop.after(Duration.ofNanos(1), () -> seen.add(1));

    new ThreadLoop("other", threads).after(Duration.ofNanos(1), () -> fired.complete(null));
    fired.join();
    loop.call(() -> seen.add(2));

    assertThat(seen).containsExactly(2);
  }
}
