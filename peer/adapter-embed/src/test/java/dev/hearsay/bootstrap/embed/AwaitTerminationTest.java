// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a program waits for its node to stop. */
@Timeout(300)
class AwaitTerminationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static SampleChannel network;

  private final CompletableFuture<EmbeddedNode> self = new CompletableFuture<>();

  /** The exception from {@link #awaitSelf}, or null if it returned normally. */
  private final CompletableFuture<Throwable> outcome = new CompletableFuture<>();

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  private EmbeddedNode start(NodeBuilder builder) {
    self.complete(builder.start());
    return self.join();
  }

  private void awaitSelf() {
    outcome.complete(catchThrowable(self.join()::awaitTermination));
  }

  private static void publish(EmbeddedNode node) {
    node.publish(network.orderer().next("data").serialized());
  }

  private void assertRefused() {
    assertThat(outcome.join())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("callback", "termination()");
  }

  @Test
  void waitsUntilTheNodeIsClosedWhateverTheThreadIsCalled() throws InterruptedException {
    try (EmbeddedNode node = start(network.first())) {
      Thread waiter = Thread.ofPlatform().daemon().name("hearsay-app").start(this::awaitSelf);
      await()
          .atMost(TIMEOUT)
          .until(() -> outcome.isDone() || waiter.getState() == Thread.State.TIMED_WAITING);
      assertThat(outcome).isNotDone();

      node.close();

      assertThat(outcome.join()).isNull();
      node.awaitTermination();
    }
  }

  @Test
  void throwsTheFailureUnwrapped() {
    RuntimeException bug = new ArithmeticException("a bug in the consumer");
    NodeBuilder builder =
        network
            .first()
            .channel(
                network.genesis(),
                block -> {
                  throw bug;
                });
    try (EmbeddedNode node = start(builder)) {
      assertThatThrownBy(() -> publish(node)).isSameAs(bug);

      assertThatThrownBy(node::awaitTermination).isSameAs(bug);
    }
  }

  @Test
  void interruptEndsTheWaitButNotTheNode() {
    try (EmbeddedNode node = start(network.first())) {
      Thread.currentThread().interrupt();

      assertThatThrownBy(node::awaitTermination).isInstanceOf(InterruptedException.class);
      assertThat(node.termination().toCompletableFuture()).isNotDone();
    }
  }

  @Test
  void consumerCannotWait() {
    try (EmbeddedNode node =
        start(network.first().channel(network.genesis(), block -> awaitSelf()))) {
      publish(node);

      assertRefused();
    }
  }

  @Test
  void listenerCannotWait() {
    GossipEvent cue = new GossipEvent.BlocksWaiting(ChannelId.of("cue"), 0);
    NodeBuilder builder =
        network
            .first()
            .metrics(event -> {
              if (event.equals(cue)) {
                awaitSelf();
              }
            });
    try (EmbeddedNode node = start(builder)) {
      node.service().metrics().on(cue);

      assertRefused();
    }
  }

  /** A ledger is written on the channel's thread, and closed on the caller of {@code close}. */
  @ParameterizedTest
  @ValueSource(strings = {"append", "close"})
  void ledgerCannotWait(String name) {
    Ledger stored = new SimulatedLedger();
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (self.isDone() && method.getName().equals(name)) {
            awaitSelf();
          }
          return method.invoke(stored, arguments);
        };
    Class<?>[] port = {Ledger.class};
    Ledger ledger = (Ledger) Proxy.newProxyInstance(getClass().getClassLoader(), port, handler);

    try (EmbeddedNode node =
        start(network.first().channel(network.genesis(), ledger, block -> {}))) {
      publish(node);
    }

    assertRefused();
  }

  @Test
  void subscriberCannotWait() {
    try (EmbeddedNode node = start(network.first());
        var messages = node.service().acceptPassThrough(MessageFilter.everything())) {
      messages.consume(message -> awaitSelf());

      try (EmbeddedNode _ = network.second(node).start()) {
        assertRefused();
      }
    }
  }
}
