// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ListenerQueueTest {

  private static final GossipEvent FORGOTTEN =
      new GossipEvent.MemberForgotten(PkiId.NONE, GossipEvent.ForgetCause.EXPIRED);

  private final BlockingQueue<GossipEvent> seen = new LinkedBlockingQueue<>();
  private final List<Throwable> overflows = new ArrayList<>();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();
  private final ListenerQueue queue =
      new ListenerQueue(
          event -> {
            seen.add(event);
            gate.join();
          },
          overflows::add);

  private static GossipEvent event(int number) {
    return new GossipEvent.BlocksWaiting(ChannelId.of("trade"), number);
  }

  private void deliverAll() {
    gate.complete(null);
    queue.closeWhenDelivered();
    queue.deliverUntilClosed(() -> {});
  }

  @Test
  void otherEventsAreLostBeforeMembershipEvents() {
    for (int i = 0; i < 3 * ListenerQueue.MAX_BACKLOG; i++) {
      queue.on(event(i));
    }
    queue.on(FORGOTTEN);

    deliverAll();

    assertThat(seen).hasSize(ListenerQueue.MAX_BACKLOG + 1).last().isEqualTo(FORGOTTEN);
    assertThat(overflows).isEmpty();
  }

  @Test
  void updateOfAMemberSurvivesABacklog() {
    GossipEvent update =
        new GossipEvent.MemberUpdated(PkiId.NONE, Endpoint.NONE, Endpoint.NONE, Bytes.EMPTY);
    for (int i = 0; i < 3 * ListenerQueue.MAX_BACKLOG; i++) {
      queue.on(event(i));
    }
    queue.on(update);

    deliverAll();

    assertThat(seen).last().isEqualTo(update);
  }

  @Test
  void listenerLearnsThatItHasLostMembershipEvents() {
    for (int i = 0; i <= 2 * ListenerQueue.MAX_BACKLOG; i++) {
      queue.on(FORGOTTEN);
    }

    deliverAll();

    assertThat(overflows).singleElement().asString().contains("too slow");
    assertThat(seen)
        .containsExactly(
            new GossipEvent.SubscriberFailed(String.valueOf(overflows.getFirst().getMessage())),
            FORGOTTEN);
  }

  @Test
  void slowListenerSkipsItsBacklogToGetTheLastEvents() throws InterruptedException {
    queue.on(event(0));
    queue.on(event(1));
    Thread thread = Thread.ofPlatform().daemon().start(() -> queue.deliverUntilClosed(() -> {}));
    assertThat(seen.take()).isEqualTo(event(0));

    CompletableFuture<?> ready = queue.dropBacklog();
    gate.complete(null);
    ready.join();
    queue.on(event(2));
    queue.closeWhenDelivered();
    thread.join();

    assertThat(seen).containsExactly(event(2));
  }
}
