// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.platform.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallbackPoolTest {

  private final CallbackPool pool = new CallbackPool("subscriber");
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  @AfterEach
  void endThreads() {
    gate.complete(null);
    pool.release();
  }

  @Test
  void taskCountsUntilItReturns() {
    pool.execute(gate::join);
    assertThat(pool.awaitTasks(Deadline.after(Duration.ZERO))).isFalse();

    gate.complete(null);

    assertThat(pool.awaitTasks(Deadline.after(Duration.ofMinutes(1)))).isTrue();
  }

  @Test
  void taskThatClosesTheNodeDoesNotWaitForItself() {
    CompletableFuture<Boolean> isIdle = new CompletableFuture<>();

    pool.execute(() -> {
      pool.stopWaitingForCaller();
      isIdle.complete(pool.awaitTasks(Deadline.after(Duration.ZERO)));
    });

    assertThat(isIdle.join()).isTrue();
  }
}
