// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.heightOfItsOnlyPeer;
import static dev.hearsay.testkit.running.FollowedChannel.follow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.peer.delivery.ChannelDelivery;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryOrderer;
import dev.hearsay.testkit.memory.MemoryOrderers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with threads of its own gets its blocks from orderers. */
@Timeout(300)
@Tag("slow")
class StaticLeaderTest {

  private static final DeliverySettings SHORT_TIMEOUTS =
      new DeliverySettings(
          Duration.ofMillis(1),
          Duration.ofMillis(20),
          Duration.ofMillis(50),
          Duration.ofMillis(50),
          Duration.ofMillis(50));

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final RunningNode alice = nodes.start("alice");
  private final MemoryOrderers orderers = new MemoryOrderers(Delivery.immediate());
  private final MemoryOrderer first = orderers.add("first");
  private final OrderingService configured = orderers.configuration(first);
  private final List<Bytes> chain = nodes.chain("payments", 300);
  private int ordered;

  @TempDir private Path folder;

  @BeforeEach
  void createChannel() {
    orderers.append(CHANNEL, Bytes.utf8("genesis"));
  }

  private void order(int blocks) {
    for (int i = 0; i < blocks; i++) {
      orderers.append(CHANNEL, chain.get(ordered++));
    }
  }

  private ChannelDelivery.Source source(boolean gossipsBlocks) {
    return new ChannelDelivery.Source(
        nodes.cryptoOf(alice), orderers::newClient, SHORT_TIMEOUTS, gossipsBlocks);
  }

  @Test
  @Tag("smoke")
  void ledgerGetsOldAndNewBlocksInOrder() {
    FollowedChannel ledger = follow(alice, BlockLog.open(folder.resolve("blocks"), 1));
    order(200);

    ledger.fetch(source(false), () -> configured);
    awaitUntil(() -> ledger.height() == 201);
    order(1);
    awaitUntil(() -> ledger.height() == 202);

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(ledger.delivery())
                .get()
                .satisfies(view -> assertThat(view.orderer()).isEqualTo(first.endpoint()))
                .satisfies(view -> assertThat(view.blocks()).isEqualTo(201)));
    ledger.close();
    done(ledger.termination());
    try (BlockLog log = BlockLog.open(folder.resolve("blocks"), 1)) {
      assertThat(
              LongStream.rangeClosed(1, 201).mapToObj(log::read).map(block -> block.orElseThrow()))
          .containsExactlyElementsOf(chain.subList(0, 201));
    }
  }

  @Test
  void clientIsClosedEvenIfItCannotCancelADelivery() {
    Set<String> calls = ConcurrentHashMap.newKeySet();
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          calls.add(method.getName());
          if (method.getName().equals("cancel")) {
            throw new UnsupportedOperationException("planted");
          }
          return null;
        };
    OrdererClient client =
        (OrdererClient)
            Proxy.newProxyInstance(
                OrdererClient.class.getClassLoader(),
                new Class<?>[] {OrdererClient.class},
                handler);
    FollowedChannel ledger = follow(alice);
    ledger.fetch(
        new ChannelDelivery.Source(
            nodes.cryptoOf(alice), () -> client, DeliverySettings.defaults(), false),
        () -> configured);
    awaitUntil(() -> calls.contains("deliver"));

    assertThatThrownBy(ledger::stopFetching).hasRootCauseMessage("planted");

    assertThat(calls).contains("close");
  }

  @Test
  void leaderWithBlockGossipPublishesWhatItFetches() {
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    FollowedChannel ledger = follow(alice);
    FollowedChannel other = follow(bob);

    ledger.fetch(source(true), () -> configured);
    order(10);

    awaitUntil(() -> other.height() == 11);
    assertThat(nodes.eventsOf(alice).count(GossipEvent.BlockDelivered.class)).isEqualTo(10);
  }

  @Test
  void leaderThatCatchesUpPublishesNoFasterThanItsPeersCommit() {
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    StrictPeer strict = new StrictPeer(bob);
    FollowedChannel ledger = follow(alice);
    awaitUntil(() -> heightOfItsOnlyPeer(alice) == 1);
    order(300);

    ledger.fetch(source(true), () -> configured);
    awaitUntil(() -> strict.height() > 280 || strict.refused() > 0);

    assertThat(strict.refused()).isZero();
  }

  @Test
  void blockThatDoesNotContinueTheLedgerIsNotStored() {
    FollowedChannel ledger = follow(alice);
    List<Bytes> fork = nodes.chain("fork", 5);
    MemoryOrderer liar = orderers.add("liar");
    order(5);
    liar.forge(block -> chain.indexOf(block) == 3 ? fork.get(3) : block);

    ledger.fetch(source(false), () -> orderers.configuration(liar));

    awaitUntil(() -> ends(ledger, DeliveryEnd.INVALID_BLOCK) > 0);
    assertThat(ledger.height()).isEqualTo(4);

    liar.recover();
    awaitUntil(() -> ledger.height() == 6);
  }

  private static long ends(FollowedChannel ledger, DeliveryEnd cause) {
    return ledger.delivery().orElseThrow().ends().getOrDefault(cause, 0L);
  }

  @Test
  void blocksOfOtherPeersAreNotStoredTwice() {
    FollowedChannel ledger = follow(alice);
    order(2);
    ledger.fetch(source(false), () -> configured);
    awaitUntil(() -> ledger.height() == 3);

    ledger.add(3, chain.get(2));
    ledger.add(4, chain.get(3));
    order(5);

    awaitUntil(() -> ledger.height() == 8);
    ledger.force();
    assertThat(nodes.eventsOf(alice).count(GossipEvent.BlockCommitted.class)).isEqualTo(7);
  }

  @Test
  void dynamicLeaderIsToldThatNoOrdererCanBeReached() {
    FollowedChannel ledger = follow(alice);
    CompletableFuture<Boolean> gaveUp = new CompletableFuture<>();
    first.fail(DeliveryEnd.SERVICE_UNAVAILABLE);

    ledger.fetchUntilGivenUp(
        source(false), () -> configured, () -> gaveUp.complete(ledger.delivery().isPresent()));

    assertThat(done(gaveUp)).isFalse();

    first.recover();
    order(1);
    ledger.fetch(source(false), () -> configured);
    awaitUntil(() -> ledger.height() == 2);
  }

  @Test
  void stoppedDeliveryAddsNoMoreBlocksAndCanStartAgain() {
    FollowedChannel ledger = follow(alice);
    ledger.fetch(source(false), () -> configured);

    order(1);
    awaitUntil(() -> ledger.height() == 2);

    ledger.stopFetching();
    order(1);
    assertThat(ledger.delivery()).isEmpty();
    assertThat(ledger.height()).isEqualTo(2);

    ledger.fetch(source(false), () -> configured);
    awaitUntil(() -> ledger.height() == 3);
  }

  @Test
  void errorOnTheDeliveryThreadFailsTheLedger() {
    FollowedChannel ledger = follow(alice);
    Error error = new OutOfMemoryError("planted");

    ledger.fetch(
        source(false),
        () -> {
          throw error;
        });

    assertThat(ledger.termination()).failsWithin(TIMEOUT).withThrowableThat().withCause(error);
  }
}
