// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link GossipMetrics}: a listener accepts every event from any thread, never
 * throws an exception, and never blocks its caller.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class GossipMetricsContract {
  private static final int THREADS = 4;
  private static final int EVENTS_EACH = 2_000;
  private static final List<String> TEXTS =
      List.of("", "\n\r\u0000\u001b[31m", "x".repeat(1 << 20), "\ud800", "%s{}$1");

  /** Creates the listener under test. */
  protected abstract GossipMetrics listener();

  /**
   * Returns the number of {@link GossipEvent.MessageSent} events that the listener has counted or
   * written out, as shown in its user-visible output.
   */
  protected abstract long messagesSent(GossipMetrics listener);

  /**
   * Returns how long a call may take before it is considered blocked. The default is {@linkplain
   * dev.hearsay.testkit.contracts the contracts' timeout}.
   */
  protected Duration timeout() {
    return ContractTimeout.get();
  }

  @Test
  void everyEventTypeIsAccepted() {
    GossipMetrics listener = listener();

    for (GossipEvent event : GossipEvents.everyKind()) {
      assertThatCode(() -> listener.on(event)).as("%s", event).doesNotThrowAnyException();
    }
  }

  @Test
  void arbitraryTextIsAccepted() {
    GossipMetrics listener = listener();

    for (String text : TEXTS) {
      assertThatCode(() -> eventsWith(text).forEach(listener::on)).doesNotThrowAnyException();
    }
  }

  @Test
  void eventsAreAcceptedInAnyOrder() {
    GossipMetrics listener = listener();
    List<GossipEvent> reversed = GossipEvents.everyKind().reversed();

    assertThatCode(() -> reversed.forEach(listener::on)).doesNotThrowAnyException();
    assertThatCode(() -> reversed.forEach(listener::on)).doesNotThrowAnyException();
  }

  @Test
  @DisplayName("every event is accepted concurrently, without blocking")
  void everyKindOfReportIsAcceptedConcurrently() {
    GossipMetrics listener = listener();
    List<GossipEvent> events = GossipEvents.everyKind();
    Runnable reportAll =
        () -> {
          for (int round = 0; round < 25; round++) {
            events.forEach(listener::on);
          }
        };

    Stream.generate(() -> onNewThread(reportAll)).limit(THREADS).toList().forEach(this::await);
  }

  @Test
  void concurrentEventsAreAllCounted() {
    GossipMetrics listener = listener();
    List<CompletableFuture<Void>> senders = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      PkiId peer = GossipEvents.peer(i);
      senders.add(onNewThread(() -> sendAll(listener, peer)));
    }

    senders.forEach(this::await);

    assertThat(messagesSent(listener)).isEqualTo((long) THREADS * EVENTS_EACH);
  }

  @Test
  void listenerNeverBlocksItsCaller() {
    GossipMetrics listener = listener();
    List<GossipEvent> events = GossipEvents.everyKind();

    await(
        onNewThread(() -> {
          for (int i = 0; i < EVENTS_EACH; i++) {
            events.forEach(listener::on);
          }
        }));
  }

  private static void sendAll(GossipMetrics listener, PkiId peer) {
    for (int i = 0; i < EVENTS_EACH; i++) {
      listener.on(new GossipEvent.MessageSent(peer, Lane.MEMBERSHIP, 10));
    }
  }

  private static List<GossipEvent> eventsWith(String text) {
    ChannelId channel = ChannelId.of("mychannel");
    Endpoint endpoint = new Endpoint(text);
    return List.of(
        new GossipEvent.MemberUpdated(PkiId.NONE, endpoint, endpoint, Bytes.EMPTY),
        new GossipEvent.Fetching(channel, endpoint, Instant.EPOCH),
        new GossipEvent.OrdererFailed(channel, endpoint, DeliveryEnd.UNREACHABLE),
        new GossipEvent.Rejected(Rejection.MALFORMED_MESSAGE, text, text),
        new GossipEvent.DialFailed(endpoint, text),
        new GossipEvent.LinkClosed(LinkId.inbound(1), PkiId.NONE, text),
        new GossipEvent.SeedUnavailable(endpoint, GossipEvent.SeedKind.BOOTSTRAP, text),
        new GossipEvent.MemberAlive(PkiId.NONE, endpoint, GossipEvent.AliveCause.LEARNED),
        new GossipEvent.SeedReached(endpoint, GossipEvent.SeedKind.BOOTSTRAP, PkiId.NONE),
        new GossipEvent.SeedRemoved(endpoint, GossipEvent.SeedKind.BOOTSTRAP),
        new GossipEvent.SigningFailed(text));
  }

  private static CompletableFuture<Void> onNewThread(Runnable action) {
    return CompletableFuture.runAsync(action, task -> Thread.ofPlatform().daemon().start(task));
  }

  private void await(CompletableFuture<Void> action) {
    FailFast.waiting(
        "the listener",
        () -> {
          try {
            action.get(timeout().toMillis(), TimeUnit.MILLISECONDS);
            return action;
          } catch (ExecutionException e) {
            throw new AssertionError("the listener threw an exception", e.getCause());
          } catch (TimeoutException e) {
            throw new ContractTimeout.Expired("the listener's caller is still blocked", timeout());
          }
        });
  }
}
