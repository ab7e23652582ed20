// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.network.CapturedLog;
import dev.hearsay.platform.Threads;
import io.grpc.ServerCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The filter hides what remote nodes cause, and nothing of the host application's. */
@Isolated("checks the log of the whole JVM")
class GrpcLogFilterTest {
  private static final String REMOTE_ERROR = "Stream Error";

  private final Filter applicationFilter = entry -> !entry.getMessage().equals("unwanted");
  private final Logger logger = Logger.getLogger(GrpcLogFilterTest.class.getName());
  private final GrpcLogFilter.Installation installation =
      new GrpcLogFilter.Installation(List.of(logger.getName()));

  GrpcLogFilterTest() {
    logger.setFilter(applicationFilter);
  }

  @Test
  void remoteErrorIsHiddenOnlyOnANodesEventLoops() {
    installation.acquire("node");

    assertThat(isLoggedOn("grpc", REMOTE_ERROR)).isFalse();
    assertThat(isLoggedOn("grpc", "another entry")).isTrue();
    assertThat(isLoggedOn("callback", REMOTE_ERROR)).isTrue();
    assertThat(logger.getFilter().isLoggable(entry(REMOTE_ERROR))).isTrue();
  }

  @Test
  void applicationFilterStaysInEffect() {
    installation.acquire("node");

    assertThat(logger.getFilter().isLoggable(entry("unwanted"))).isFalse();
    assertThat(isLoggedOn("grpc", "unwanted")).isFalse();
  }

  @Test
  void applicationFilterIsRestoredAfterTheLastUser() {
    installation.acquire("first");
    Filter installed = logger.getFilter();
    installation.acquire("second");

    installation.release("first");
    installation.release("first");
    assertThat(logger.getFilter()).isSameAs(installed);

    installation.release("second");
    assertThat(logger.getFilter()).isSameAs(applicationFilter);

    installation.acquire("third");
    assertThat(isLoggedOn("grpc", REMOTE_ERROR)).isFalse();
  }

  @Test
  void filterThatTheApplicationSetsLaterIsKept() {
    Filter later = entry -> true;
    installation.acquire("node");
    logger.setFilter(later);

    installation.release("node");

    assertThat(logger.getFilter()).isSameAs(later);
  }

  @Test
  void grpcStillWarnsAboutTheApplicationsOwnServer() {
    try (TestNodes nodes = new TestNodes();
        RawGrpcPeer application = new RawGrpcPeer();
        CapturedLog log = new CapturedLog()) {
      nodes.startedPlaintext();
      Endpoint server =
          application.serve((call, headers) -> {
            call.request(1);
            return new ServerCall.Listener<>() {};
          });

      application.stream(server).sendMessage(new byte[5 << 20]);

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> log.entries().toString().contains("exceeds maximum size"));
    }
  }

  @Test
  void failedLookupOfANodeIsHiddenOnAnyThread() {
    try (TestNodes nodes = new TestNodes();
        CapturedLog log = new CapturedLog()) {
      // An address with an unknown zone fails without a name server, and therefore on the calling
      // thread.
      nodes.failedDial(nodes.startedPlaintext(), new Endpoint("[fe80::1%missing]:1"));

      assertThat(log.entries()).isEmpty();
    }
  }

  private boolean isLoggedOn(String role, String message) {
    return CompletableFuture.supplyAsync(
            () -> logger.getFilter().isLoggable(entry(message)), task -> Threads.start(role, task))
        .join();
  }

  private static LogRecord entry(String message) {
    return new LogRecord(Level.WARNING, message);
  }
}
