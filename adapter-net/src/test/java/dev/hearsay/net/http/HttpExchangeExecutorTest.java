// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class HttpExchangeExecutorTest {

  @Test
  void exchangesThatIgnoreInterruptsCannotUseUnlimitedThreads() {
    HttpExchangeExecutor executor = new HttpExchangeExecutor(Duration.ofDays(1));
    CompletableFuture<Void> disk = new CompletableFuture<>();
    try {
      for (int i = 0; i < HttpExchangeExecutor.MAX_THREADS; i++) {
        executor.execute(disk::join);
      }

      assertThatThrownBy(() -> executor.execute(() -> {}))
          .isInstanceOf(RejectedExecutionException.class);
    } finally {
      disk.complete(null);
      executor.close(Duration.ZERO);
    }
  }
}
