// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.follower.ClosingException;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.testkit.simulation.SimulatedLedger;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application may do in its callbacks, and when it closes a node. */
@Timeout(300)
class CallbacksTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int MAX_BACKLOG = 16_384;
  private static SampleChannel network;

  @TempDir private Path folder;

  private BlockMaker orderer;
  private final CompletableFuture<EmbeddedNode> self = new CompletableFuture<>();
  private final BlockingQueue<Long> consumed = new LinkedBlockingQueue<>();

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  @BeforeEach
  void openOrderer() {
    orderer = network.orderer();
  }

  /**
   * Returns a ledger that runs an action before each call of a method, once the node has started.
   */
  private Ledger ledger(String name, Runnable action) {
    Ledger stored = new SimulatedLedger();
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (self.isDone() && method.getName().equals(name)) {
            action.run();
          }
          return method.invoke(stored, arguments);
        };
    return (Ledger)
        Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Ledger.class}, handler);
  }

  private Bytes block() {
    return orderer.next("data").serialized();
  }

  private EmbeddedNode start(Ledger ledger, Consumer<LedgerBlock> consumer) {
    self.complete(network.first().channel(network.genesis(), ledger, consumer).start());
    return self.join();
  }

  private EmbeddedNode start(NodeBuilder builder, Consumer<LedgerBlock> consumer) {
    EmbeddedNode node =
        builder
            .channel(
                network.genesis(),
                folder.resolve("blocks"),
                block -> {
                  consumed.add(block.number());
                  consumer.accept(block);
                })
            .start();
    self.complete(node);
    return node;
  }

  @Test
  void backlogIsNeitherConsumedNorStoredOnceTheNodeIsClosing() {
    List<Bytes> blocks = List.of(block(), block(), block());
    try (EmbeddedNode node = start(network.first(), block -> self.join().close())) {
      node.publish(blocks.get(2));
      node.publish(blocks.get(1));
      assertThatThrownBy(() -> node.publish(blocks.get(0))).hasMessageContaining("has stopped");
      node.termination().toCompletableFuture().join();
      assertThat(consumed).containsExactly(1L);
    }

    try (EmbeddedNode node = start(network.first(), block -> {})) {
      blocks.forEach(node::publish);
    }

    assertThat(consumed).containsExactly(1L, 2L, 3L);
  }

  @Test
  void closingOnAnInterruptedThreadWaitsForTheRunningConsumer() throws InterruptedException {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    EmbeddedNode node = start(network.first(), block -> gate.join());
    var _ = CompletableFuture.runAsync(() -> node.publish(block()), Thread::startVirtualThread);
    consumed.take();

    CompletableFuture<Boolean> closed =
        CompletableFuture.supplyAsync(
            () -> {
              Thread.currentThread().interrupt();
              node.close();
              return gate.isDone() && Thread.interrupted();
            },
            Thread::startVirtualThread);
    await()
        .atMost(TIMEOUT)
        .until(() -> node.waiting(CHANNEL).equals(Optional.of("the node has stopped")));
    gate.complete(null);

    assertThat(closed.join()).isTrue();
    try (EmbeddedNode next = start(network.first().endpoint(node.endpoint()), block -> {})) {
      next.publish(block());
    }
    assertThat(consumed).containsExactly(2L);
  }

  @Test
  void blockOfAnAbandonedConsumerDoesNotCountAsConsumed() throws InterruptedException {
    Callbacks callbacks =
        new Callbacks(
            Map.of(
                CHANNEL,
                new Callbacks.OfChannel(
                    block -> {
                      consumed.add(block.number());
                      while (!Thread.interrupted()) {
                        LockSupport.park();
                      }
                    },
                    GapPolicy.waitForEveryBlock(),
                    /* hasOwnLedger= */ false)),
            List.of(),
            Duration.ZERO);
    CompletableFuture<Void> committing =
        CompletableFuture.runAsync(
            () -> callbacks.committing(CHANNEL, 1, Bytes.EMPTY), Thread::startVirtualThread);
    consumed.take();

    callbacks.close();

    assertThatThrownBy(committing::join).hasCauseInstanceOf(ClosingException.class);
  }

  @Test
  void ledgerThatFailsToCloseDoesNotKeepThePort() {
    Ledger failing =
        ledger(
            "close",
            () -> {
              throw new IllegalStateException("the disk is gone");
            });
    EmbeddedNode node = start(failing, block -> {});

    assertThatThrownBy(node::close).hasRootCauseMessage("the disk is gone");
    assertThat(node.termination().toCompletableFuture()).isCompletedExceptionally();

    node.close();
    network.first().endpoint(node.endpoint()).start().close();
  }

  @Test
  void callerOfCloseMayHoldALockThatItsLedgerAndStagesNeed() {
    ReentrantLock lock = new ReentrantLock();
    EmbeddedNode node = start(ledger("close", lock::lock), block -> {});
    var _ = node.service().termination().thenRun(lock::lock);

    assertThat(lock.tryLock()).isTrue();
    node.close();

    assertThat(lock.getHoldCount()).isEqualTo(3);
  }

  @Test
  void consumerSharesAThreadButNotItsInterruptWithTheApplicationsLedger() {
    List<Object> seen = new CopyOnWriteArrayList<>();
    Ledger ledger =
        ledger("append", () -> seen.addAll(List.of(Thread.currentThread(), Thread.interrupted())));
    try (EmbeddedNode node =
        start(
            ledger,
            block -> {
              seen.add(Thread.currentThread());
              Thread.currentThread().interrupt();
            })) {
      node.publish(block());
    }

    assertThat(seen).containsExactly(seen.getFirst(), seen.getFirst(), false);
  }

  @Test
  void ledgerThatPublishesGetsAnError() {
    try (EmbeddedNode node =
        start(ledger("append", () -> self.join().publish(block())), block -> {})) {
      assertThatThrownBy(() -> node.publish(block()))
          .hasMessageContaining("do it on another thread");
    }
  }

  @Test
  void ledgerMayCloseTheNode() {
    EmbeddedNode node = start(ledger("append", () -> self.join().close()), block -> {});

    var _ = CompletableFuture.runAsync(() -> node.publish(block()), Thread::startVirtualThread);

    assertThat(node.termination().toCompletableFuture()).succeedsWithin(TIMEOUT);
  }

  @Test
  void closingTheServiceClosesTheNode() {
    EmbeddedNode node = start(network.first(), block -> {});

    node.service().close();

    assertThat(node.termination().toCompletableFuture()).succeedsWithin(TIMEOUT);
    start(network.first(), block -> {}).close();
  }

  @Test
  void misbehavingCallbacksAffectNeitherDeliveryNorOtherListeners() throws InterruptedException {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Semaphore commits = new Semaphore(0);
    GossipMetrics rude =
        event -> {
          if (event instanceof GossipEvent.BlockCommitted) {
            self.join().service().updateMetadata(Bytes.utf8("busy")).toCompletableFuture().join();
            commits.release();
            Thread.currentThread().interrupt();
            throw new AssertionError("a bug in the listener");
          }
        };
    try (EmbeddedNode source = network.first().channel(network.genesis()).start();
        EmbeddedNode node =
            start(
                network.second(source).metrics(event -> gate.join()).metrics(rude),
                block -> Thread.currentThread().interrupt())) {
      for (int i = 0; i < 3; i++) {
        source.publish(block());
        commits.acquire();
      }
      gate.complete(null);

      assertThat(consumed).containsExactly(1L, 2L, 3L);
      assertThat(node.termination().toCompletableFuture()).isNotDone();
    }
  }

  @Test
  void slowListenerLosesOtherEventsBeforeMembershipEvents() throws InterruptedException {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    GossipEvent forgotten =
        new GossipEvent.MemberForgotten(PkiId.NONE, GossipEvent.ForgetCause.EXPIRED);
    CountDownLatch seen = new CountDownLatch(1);
    try (EmbeddedNode node =
        network
            .first()
            .metrics(event -> {
              gate.join();
              if (event.equals(forgotten)) {
                seen.countDown();
              }
            })
            .start()) {
      for (int i = 0; i < 3 * MAX_BACKLOG; i++) {
        node.service().metrics().on(new GossipEvent.BlocksWaiting(CHANNEL, i));
      }
      node.service().metrics().on(forgotten);
      gate.complete(null);

      seen.await();
      assertThat(node.termination().toCompletableFuture()).isNotDone();
    }
  }

  @Test
  void lossOfMembershipEventsIsReported() {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    try (EmbeddedNode node = network.first().metrics(event -> gate.join()).start()) {
      node.service().metrics().on(new GossipEvent.BlocksWaiting(CHANNEL, 0));
      for (int i = 0; i < 3 * MAX_BACKLOG; i++) {
        node.service()
            .metrics()
            .on(
                new GossipEvent.MemberUpdated(
                    PkiId.NONE, Endpoint.NONE, Endpoint.NONE, Bytes.EMPTY));
      }
      gate.complete(null);

      assertThatThrownBy(node.termination().toCompletableFuture()::join)
          .hasMessageContaining("too slow for the membership events");
    }
  }

  @Test
  void everyNewAddressAndMetadataIsReportedOnceQueriesShowIt() throws InterruptedException {
    BlockingQueue<List<String>> toldAndRead = new LinkedBlockingQueue<>();
    GossipMetrics listener =
        event -> {
          if (event instanceof GossipEvent.MemberUpdated updated) {
            String read =
                self.join().service().peers().stream()
                    .map(member -> member.preferredEndpoint().text() + member.metadata().toUtf8())
                    .collect(Collectors.joining());
            toldAndRead.add(List.of(updated.endpoint().text() + updated.metadata().toUtf8(), read));
          }
        };
    try (EmbeddedNode watcher = start(network.first().metrics(listener), block -> {})) {
      for (int move = 0; move < 2; move++) {
        try (EmbeddedNode member =
            network.second(watcher).settings(NodeSettings.defaults().faster(5)).start()) {
          assertThat(toldAndRead.take()).containsOnly(member.endpoint());
          member.service().updateMetadata(Bytes.utf8(" cache")).toCompletableFuture().join();
          assertThat(toldAndRead.take()).containsOnly(member.endpoint() + " cache");
        }
      }
    }
  }

  @Test
  void applicationLearnsWhyAChannelReceivesNoBlocks() throws IOException {
    Bytes genesis = Bytes.wrap(Files.readAllBytes(network.genesis()));
    Bytes unsigned =
        orderer
            .configuring(
                NewConfigurations.after(
                        genesis, NewConfigurations::addPolicy, List.of(network.administrator()))
                    .toBuilder()
                    .clearLastUpdate()
                    .build())
            .serialized();
    try (EmbeddedNode node = start(network.first(), block -> {})) {
      assertThat(node.waiting(CHANNEL)).contains("no peer in the channel is reachable");
      assertThatThrownBy(() -> node.waiting(ChannelId.of("other")))
          .isInstanceOf(UnknownChannelException.class);

      try (EmbeddedNode source = network.second(node).channel(network.genesis()).start()) {
        await()
            .atMost(TIMEOUT)
            .until(() -> node.waiting(CHANNEL).isEmpty() && source.waiting(CHANNEL).isEmpty());
        source.service().gossipBlock(CHANNEL, 1, unsigned).toCompletableFuture().join();

        assertThatThrownBy(node.termination().toCompletableFuture()::join)
            .hasMessageContaining("last_update is missing");
        assertThat(node.waiting(CHANNEL).orElseThrow()).contains("last_update is missing");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listenerLearnsThatClosingEndedTheLeadership(boolean listenerCloses) {
    List<Boolean> leads = new CopyOnWriteArrayList<>();
    Duration brief = Duration.ofMillis(50);
    GossipMetrics listener =
        event -> {
          if (event instanceof GossipEvent.LeaderChanged changed) {
            leads.add(changed.leader());
            if (changed.leader() && listenerCloses) {
              self.join().close();
            }
          }
        };
    EmbeddedNode node =
        start(
            network
                .first()
                .fetchFromOrderersIfElected(new ElectionSettings(brief, brief, TIMEOUT, brief))
                .metrics(listener),
            block -> {});
    await().atMost(TIMEOUT).until(() -> leads.contains(true));

    node.close();

    assertThat(leads).containsExactly(false, true, false);
  }
}
