// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class WaitingTest {
  private static final Duration AMPLE = Duration.ofMinutes(2);

  @AfterEach
  void clearInterrupt() {
    var _ = Thread.interrupted();
  }

  @Test
  void interruptEndsAWaitWhoseCheckIsBlocked() {
    Thread test = Thread.currentThread();
    Semaphore blocked = new Semaphore(0);
    Waiting.Condition check =
        () -> {
          test.interrupt();
          blocked.acquireUninterruptibly();
          return true;
        };

    assertThatThrownBy(() -> Waiting.until("a node", AMPLE, check))
        .hasMessage("interrupted while waiting for a node");

    assertThat(test.isInterrupted()).isTrue();
    blocked.release();
  }

  @Test
  void conditionIsPolledUntilItIsMetOrTheTimeIsUp() {
    AtomicInteger checks = new AtomicInteger();

    assertThat(Waiting.until("a node", AMPLE, () -> checks.incrementAndGet() == 2)).isTrue();
    assertThat(Waiting.until("a node", Duration.ofMillis(1), () -> false)).isFalse();
  }

  @Test
  void failedCheckEndsTheWait() {
    Waiting.Condition check =
        () -> {
          throw new IOException("rejected");
        };

    assertThatThrownBy(() -> Waiting.until("a node", AMPLE, check))
        .isInstanceOf(UncheckedIOException.class)
        .hasRootCauseMessage("rejected");
  }
}
