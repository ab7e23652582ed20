// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import static dev.hearsay.pkcs11.FakeLibrary.AMPLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class WatchdogTest {
  private static final Duration POLL = Duration.ofMillis(5);
  private static final Duration TIMEOUT = Duration.ofMillis(1);

  private final AtomicLong nanos = new AtomicLong();
  private final Watchdog watchdog = new Watchdog("library", nanos::get);
  private final CompletableFuture<String> response = new CompletableFuture<>();

  @AfterEach
  void releaseBlockedCalls() {
    response.complete("late");
  }

  private void timeOut() {
    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() -> watchdog.call(TIMEOUT, response::join))
        .withMessageContaining("did not respond to a call to library within 1 ms");
  }

  private String callQuickOperation() {
    return watchdog.call(AMPLE, () -> "done");
  }

  private void assertRejected() {
    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(this::callQuickOperation)
        .withMessageContaining("has not responded to an earlier call");
  }

  private void awaitAccepted() {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(POLL)
        .ignoreException(TokenException.class)
        .until(this::callQuickOperation, "done"::equals);
  }

  @Test
  void callsAreRejectedUntilTheAbandonedOneReturns() {
    timeOut();
    assertRejected();

    response.complete("late");

    awaitAccepted();
  }

  @Test
  void anotherCallIsLetThroughAfterAPauseThatDoubles() {
    timeOut();
    nanos.addAndGet(TIMEOUT.toNanos());
    timeOut();
    nanos.addAndGet(TIMEOUT.toNanos());
    assertRejected();
    nanos.addAndGet(TIMEOUT.toNanos());

    assertThat(callQuickOperation()).isEqualTo("done");
  }

  @Test
  void numberOfBlockedThreadsIsLimited() {
    for (int i = 0; i < Watchdog.MAX_ABANDONED; i++) {
      timeOut();
      nanos.addAndGet(Duration.ofDays(1).toNanos());
    }
    assertRejected();

    response.complete("late");

    awaitAccepted();
  }

  @Test
  void callerDoesNotWaitForeverForItsTurn() {
    CompletableFuture<Void> started = new CompletableFuture<>();
    Thread.ofPlatform()
        .start(() ->
            watchdog.call(
                AMPLE,
                () -> {
                  started.complete(null);
                  return response.join();
                }));
    started.join();

    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() -> watchdog.call(TIMEOUT, () -> "done"))
        .withMessageContaining("did not respond");
  }

  @Test
  void interruptedCallerReturnsAndDoesNotAffectOthers() {
    Thread caller = Thread.currentThread();

    assertThatExceptionOfType(TokenException.class)
        .isThrownBy(() ->
            watchdog.call(
                AMPLE,
                () -> {
                  caller.interrupt();
                  return response.join();
                }))
        .withMessageContaining("interrupted");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(callQuickOperation()).isEqualTo("done");
  }
}
