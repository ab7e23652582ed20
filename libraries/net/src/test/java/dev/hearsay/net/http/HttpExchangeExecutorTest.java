// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class HttpExchangeExecutorTest {
  private final HttpExchangeExecutor executor = new HttpExchangeExecutor(Duration.ofDays(1));
  private final CompletableFuture<Void> disk = new CompletableFuture<>();

  @AfterEach
  void close() {
    disk.complete(null);
    executor.close(Duration.ZERO);
  }

  /** Starts exchanges that ignore interrupts until a future completes. */
  private void occupy(int threads, CompletableFuture<Void> until) throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(threads);
    for (int i = 0; i < threads; i++) {
      executor.execute(() -> {
        begun.countDown();
        until.join();
      });
    }
    begun.await();
  }

  @Test
  void exchangesThatIgnoreInterruptsCannotUseUnlimitedThreads() throws InterruptedException {
    occupy(HttpExchangeExecutor.MAX_THREADS, disk);
    for (int i = 0; i < HttpExchangeExecutor.MAX_WAITING; i++) {
      executor.execute(disk::join);
    }

    assertThatThrownBy(() -> executor.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void neitherTheOldestNorTheNewestExchangeWaitsForAllOthers() throws InterruptedException {
    CompletableFuture<Void> client = new CompletableFuture<>();
    occupy(HttpExchangeExecutor.MAX_THREADS - 1, disk);
    occupy(1, client);
    BlockingQueue<Integer> order = new LinkedBlockingQueue<>();
    IntStream.rangeClosed(1, 90).forEach(number -> executor.execute(() -> order.add(number)));

    client.complete(null);

    assertThat(List.of(order.take(), order.take(), order.take())).contains(1, 90);
  }

  @Test
  void slowExchangeContinuesWhileNoOtherIsWaiting() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
    executor.execute(() -> {
      begun.countDown();
      disk.join();
      wasInterrupted.complete(Thread.interrupted());
    });
    begun.await();

    for (int i = 0; i < 2 * HttpExchangeExecutor.GRACE_CHECKS; i++) {
      executor.check();
    }
    disk.complete(null);

    assertThat(wasInterrupted.join()).isFalse();
  }

  @Test
  void requestThatAFreeThreadIsAboutToTakeDisconnectsNoClient() throws InterruptedException {
    assertThat(disconnectedClients(1, 1, 2 * HttpExchangeExecutor.GRACE_CHECKS)).isZero();
  }

  @Test
  void requestThatWaitsOnlyBrieflyDisconnectsNoClient() throws InterruptedException {
    assertThat(disconnectedClients(HttpExchangeExecutor.MAX_THREADS, 1, 1)).isZero();
  }

  @Test
  void oneClientIsDisconnectedForEachRequestWithoutAThread() throws InterruptedException {
    assertThat(disconnectedClients(HttpExchangeExecutor.MAX_THREADS - 2, 5, 2)).isEqualTo(3);
  }

  /**
   * Starts slow clients and uses up their grace period. Then submits requests, and returns how many
   * clients are disconnected by the checks that happen before any thread takes a request.
   */
  private long disconnectedClients(int clients, int requests, int checks)
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(clients);
    BlockingQueue<Boolean> wasInterrupted = new LinkedBlockingQueue<>();
    for (int i = 0; i < clients; i++) {
      executor.execute(() -> {
        begun.countDown();
        disk.join();
        wasInterrupted.add(Thread.interrupted());
      });
    }
    begun.await();
    // The executor's lock holds back its threads and its timer.
    synchronized (executor) {
      IntStream.rangeClosed(0, HttpExchangeExecutor.GRACE_CHECKS).forEach(i -> executor.check());
      IntStream.range(0, requests).forEach(i -> executor.execute(() -> {}));
      IntStream.range(0, checks).forEach(i -> executor.check());
      disk.complete(null);
      long disconnected = 0;
      for (int i = 0; i < clients; i++) {
        disconnected += wasInterrupted.take() ? 1 : 0;
      }
      return disconnected;
    }
  }
}
