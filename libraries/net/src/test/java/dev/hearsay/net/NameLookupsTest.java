// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.platform.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Names that begin with "slow" are answered when the test says so. */
@Timeout(300)
class NameLookupsTest {

  private static final InetAddress[] FOUND = {InetAddress.getLoopbackAddress()};

  private final CompletableFuture<InetAddress[]> slowAnswer = new CompletableFuture<>();
  private final AtomicInteger slowCalls = new AtomicInteger();
  private final NameLookups lookups =
      new NameLookups(this::lookUp, Threads.pool("lookup", NameLookups.MAX_THREADS));
  private volatile boolean exists = true;
  private volatile boolean isServerSlow;

  private InetAddress[] lookUp(String host) throws UnknownHostException {
    if (isServerSlow || host.startsWith("slow")) {
      slowCalls.incrementAndGet();
      return slowAnswer.join();
    }
    if (!exists) {
      throw new UnknownHostException(host);
    }
    return FOUND;
  }

  @AfterEach
  void close() {
    slowAnswer.complete(FOUND);
    lookups.close();
  }

  @Test
  void nameThatHangsOccupiesOneThreadAndIsLookedUpAgainAfterward()
      throws ExecutionException, InterruptedException {
    var waiting = Stream.generate(() -> lookups.lookUp("slow")).limit(1_000).toList();

    slowAnswer.complete(lookups.lookUp("other").get());
    waiting.forEach(CompletableFuture::join);
    lookups.lookUp("slow").join();

    assertThat(slowCalls).hasValue(2);
  }

  @Test
  void failedLookupKeepsTheLastAnswerButDoesNotReturnIt() {
    assertThat(lookups.lastAnswer("name")).isEmpty();
    assertThat(lookups.addressesOf("name")).hasSize(1);

    exists = false;

    assertThat(lookups.addressesOf("name")).isEmpty();
    assertThat(lookups.lastAnswer("name").orElseThrow()).isEqualTo(FOUND);
  }

  @Test
  void dialUsesTheLastAnswerOnceItsLookupIsSlowEvenAfterAFailure() {
    lookups.lookUp("name").join();
    exists = false;
    assertThatThrownBy(lookups.lookUp("name", new CompletableFuture<Void>())::join)
        .hasCauseInstanceOf(UnknownHostException.class);
    isServerSlow = true;
    CompletableFuture<Void> slow = new CompletableFuture<>();
    CompletableFuture<InetAddress[]> dial = lookups.lookUp("name", slow);
    assertThat(dial).isNotDone();

    slow.complete(null);

    assertThat(dial.resultNow()).isEqualTo(FOUND);
    assertThat(lookups.lookUp("name")).isNotDone();
  }

  @Test
  void dialWithoutALastAnswerKeepsWaitingForASlowLookup() {
    CompletableFuture<InetAddress[]> dial =
        lookups.lookUp("slow", CompletableFuture.completedFuture("slow"));
    assertThat(dial).isNotDone();

    slowAnswer.complete(FOUND);

    assertThat(dial.join()).isEqualTo(FOUND);
  }

  @Test
  void leastRecentlyUsedAnswerIsForgottenAtTheLimit() {
    IntStream.rangeClosed(0, NameLookups.MAX_NAMES).forEach(i -> lookups.addressesOf("name" + i));

    assertThat(lookups.lastAnswer("name0")).isEmpty();
    assertThat(lookups.lastAnswer("name1")).isPresent();
  }

  @Test
  void pendingLookupsAreLimitedAndDoNotDelayIpAddresses() {
    for (int i = 0; i < NameLookups.MAX_NAMES; i++) {
      assertThat(lookups.lookUp("slow" + i)).isNotDone();
    }

    assertThatThrownBy(lookups.lookUp("other")::get).hasMessageContaining("DNS lookups");
    assertThat(lookups.lookUp("127.0.0.1")).isCompleted();
    assertThat(lookups.lookUp("::1")).isCompleted();
    assertThat(lookups.lookUp("a:b")).isCompletedExceptionally();
  }

  @Test
  void closingEndsPendingAndLaterLookups() {
    CompletableFuture<InetAddress[]> pending = lookups.lookUp("slow");

    lookups.close();

    assertThat(pending).isCompletedExceptionally();
    assertThat(lookups.addressesOf("other")).isEmpty();
  }
}
