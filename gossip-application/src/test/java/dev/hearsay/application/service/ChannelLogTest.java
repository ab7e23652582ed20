// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.util.ExceptionUtils;

/** A followed channel under the conditions of real use. */
@Timeout(300)
class ChannelLogTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final KeylessAuthority authority = nodes.authority();
  private final ChannelConfig config = authority.newChannel(CHANNEL, ORG, new OrgId("Org2MSP"));
  private final List<Bytes> received = new CopyOnWriteArrayList<>();

  private GossipService start(String name, OrgId org) {
    return nodes.node(name).org(org).withExternalEndpoint().start();
  }

  private static void connectToA(GossipService node) {
    node.connect(new Seed.Anchor(RunningNodes.external("a"), ORG));
  }

  /** Returns blocks 1 to {@code count}, which form a hash chain. */
  private List<Bytes> chain(int count, String text) {
    List<Bytes> chain = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      Bytes previous = chain.isEmpty() ? Bytes.EMPTY : chain.getLast();
      chain.add(authority.newBlock(CHANNEL, number, previous, Bytes.utf8(text)));
    }
    return chain;
  }

  private ChannelLog follow(GossipService node, Consumer<Bytes> consumer) {
    return node.follow(
        config, new InMemoryChannelStore(), (number, block) -> consumer.accept(block));
  }

  private ChannelLog follow(GossipService node, ChannelStore store) {
    return node.follow(config, store, (number, block) -> received.add(block));
  }

  private ChannelLog follow(GossipService node, GapPolicy gaps) {
    return node.follow(
        config, new InMemoryChannelStore(), (number, block) -> received.add(block), gaps);
  }

  /** Returns a store with the blocks of a chain from {@code first} on, which were all consumed. */
  private static ChannelStore storeWith(List<Bytes> chain, int first) {
    ChannelStore store = new InMemoryChannelStore();
    for (int number = first; number <= chain.size(); number++) {
      store.append(number, chain.get(number - 1));
    }
    store.savePosition(chain.size() + 1);
    return store;
  }

  private static void assertWaits(ChannelLog log, String reason) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(log.waiting().orElse("")).contains(reason));
  }

  @Test
  void awaitConsumedReturnsOnlyAfterTheConsumerHasReturned() throws Exception {
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    ChannelLog log =
        follow(
            start("a", ORG),
            block -> {
              mayReturn.join();
              received.add(block);
            });
    List<Bytes> chain = chain(1, "one");
    log.publish(1, chain.getFirst());
    assertThatThrownBy(() -> log.awaitConsumed(1, Duration.ofMillis(50)))
        .isInstanceOf(TimeoutException.class);

    FutureTask<Void> waiting = waitForConsumer(log, 1);
    mayReturn.complete(null);

    assertThat(waiting).succeedsWithin(TIMEOUT);
    assertThat(received).isEqualTo(chain);
  }

  /** Returns once another thread waits for the consumer, without a timeout. */
  private static FutureTask<Void> waitForConsumer(ChannelLog log, long number) {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          log.awaitConsumed(number, ChronoUnit.FOREVER.getDuration());
          return null;
        });
    Thread thread = Thread.ofPlatform().daemon().start(task);
    await().atMost(TIMEOUT).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    return task;
  }

  @Test
  void awaitConsumedCountsEarlierRunsAndSkippedBlocks() throws Exception {
    follow(start("a", ORG), storeWith(chain(2, "old"), 1)).awaitConsumed(2, Duration.ZERO);
    ChannelLog late = follow(start("b", ORG), GapPolicy.startAt(5));

    late.awaitConsumed(4, Duration.ZERO);

    assertThatThrownBy(() -> late.awaitConsumed(-1L, Duration.ofSeconds(-1)))
        .hasMessageStartingWith("the consumer has not had block 18446744073709551615");
  }

  @Test
  void awaitConsumedSaysWhatHoldsUpTheBlock() {
    ChannelLog log =
        follow(
            start("a", ORG),
            _ -> {
              throw new IllegalStateException("no database");
            });
    log.publish(1, chain(1, "one").getFirst());
    assertWaits(log, "no database");

    assertThatThrownBy(() -> log.awaitConsumed(1, Duration.ZERO))
        .isInstanceOf(TimeoutException.class)
        .hasMessageContainingAll("block 1", "no database");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closingEndsTheWaitForTheConsumer(boolean closesNode) {
    GossipService node = start("a", ORG);
    ChannelLog log = follow(node, received::add);
    FutureTask<Void> waiting = waitForConsumer(log, 1);

    (closesNode ? (Runnable) node::close : (Runnable) log::close).run();

    assertThat(waiting)
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(IllegalStateException.class);
  }

  private void assertReceives(List<Bytes> chain) {
    await().atMost(TIMEOUT).until(() -> received.size() >= chain.size());
    assertThat(received).isEqualTo(chain);
  }

  /** The node has room for only the latest blocks, so older ones must come from the store. */
  @ParameterizedTest
  @CsvSource({"100, Org1MSP", "100, Org2MSP", "400, Org1MSP"})
  void lateNodeGetsEveryBlockWhileMoreAreBeingPublished(int count, String org) throws Exception {
    List<Bytes> chain = chain(count, "entry");
    GossipService first = start("a", ORG);
    first.limitStoredBlocks(4_000);
    ChannelLog publisher = follow(first, block -> {});
    for (int number = 1; number <= count - 10; number++) {
      publisher.publish(number, chain.get(number - 1));
    }

    GossipService late = start("late", new OrgId(org));
    follow(late, received::add);
    connectToA(late);
    await().atMost(TIMEOUT).until(() -> !late.peersOfChannel(CHANNEL).isEmpty());
    for (int number = count - 9; number <= count; number++) {
      publisher.publish(number, chain.get(number - 1));
    }

    assertReceives(chain);
    assertThat(KeylessAuthority.dataOf(received.getLast()).toUtf8()).isEqualTo("entry");
  }

  /** A log that may skip blocks gives up when its only peer says that it does not have them. */
  @Test
  void logWaitsWhileTheOnlyHolderOfOlderBlocksIsUnreachable() {
    List<Bytes> chain = chain(3, "entry");
    start("a", ORG).follow(config, storeWith(chain.subList(0, 2), 1), (number, block) -> {});
    GossipService writer = start("writer", ORG);
    GossipService reader = start("reader", ORG);
    GossipService impatient = start("impatient", ORG);
    ChannelLog publisher = writer.follow(config, storeWith(chain, 3), (number, block) -> {});
    ChannelLog log = follow(reader, received::add);
    List<Object> seen = new CopyOnWriteArrayList<>();
    impatient.follow(
        config,
        new InMemoryChannelStore(),
        (number, block) -> seen.add(number),
        GapPolicy.skip(seen::add));
    reader.connect(new Seed.Bootstrap(RunningNodes.internal("writer")));
    publisher.publish(3, chain.get(2));
    impatient.connect(new Seed.Bootstrap(RunningNodes.internal("writer")));
    await().atMost(TIMEOUT).until(() -> seen.contains(3L));
    assertWaits(log, "block 1");

    connectToA(reader);

    assertReceives(chain);
    assertThat(seen).containsExactly(new BlockRange(1, 3), 3L);
    await().atMost(TIMEOUT).until(() -> log.waiting().isEmpty());
  }

  /** The peer has restarted, so it has no block in memory that it could offer. */
  @ParameterizedTest
  @CsvSource({"1, Org1MSP", "20, Org1MSP", "30, Org1MSP", "20, Org2MSP"})
  void consumerGetsEveryBlockFromTheOneThatItHasNamed(int firstStored, String org) {
    List<Bytes> chain = chain(50, "entry");
    ChannelLog holder =
        start("a", ORG).follow(config, storeWith(chain.subList(0, 49), firstStored), (n, b) -> {});
    GossipService late = start("late", new OrgId(org));
    follow(late, GapPolicy.startAt(30));
    connectToA(late);

    holder.publish(50, chain.getLast());

    assertReceives(chain.subList(29, 50));
  }

  @Test
  void restartedReaderRefusesABlockOfAnotherChain() {
    GossipService reader = start("reader", ORG);
    ChannelLog log = follow(reader, storeWith(chain(1, "old"), 1));
    publishAtA(chain(2, "new"));
    connectToA(reader);

    assertWaits(log, "block 2 was rejected because its previous hash");

    assertThat(received).isEmpty();
    assertThat(log.height()).isEqualTo(2);
  }

  @Test
  void blockThatWouldForkOrBreakTheLogIsNotStored() {
    List<Bytes> chain = chain(3, "entry");
    List<Bytes> fork = chain(2, "fork");
    ChannelLog log = follow(start("a", ORG), storeWith(chain.subList(0, 1), 1));

    assertThatThrownBy(() -> log.publish(1, fork.get(0))).isInstanceOf(ForkedBlockException.class);
    assertThatThrownBy(() -> log.publish(2, fork.get(1))).isInstanceOf(ForkedBlockException.class);
    assertThatThrownBy(() -> log.publish(3, chain.get(2)))
        .hasMessageContaining("block 2 is missing");
    assertThatIllegalArgumentException().isThrownBy(() -> log.publish(2, chain.get(2)));
    assertThatIllegalArgumentException().isThrownBy(() -> log.publish(2, Bytes.utf8("garbage")));

    assertThat(log.height()).isEqualTo(2);
  }

  @Test
  void noPeerGetsABlockBeforeItIsDurable() {
    List<Bytes> chain = chain(1, "entry");
    UnreliableStore store = new UnreliableStore(new InMemoryChannelStore());
    GossipService writer = start("a", ORG);
    ChannelLog log = writer.follow(config, store, (number, block) -> {});
    GossipService reader = start("reader", ORG);
    follow(reader, received::add);
    connectToA(reader);
    await().atMost(TIMEOUT).until(() -> !writer.peersOfChannel(CHANNEL).isEmpty());
    store.setFailing(true);

    assertThatThrownBy(() -> log.publish(1, chain.getFirst())).hasMessageContaining("No space");
    assertWaits(log, "No space left");
    assertThat(writer.view().channel(CHANNEL).orElseThrow().provenHeight()).isEqualTo(1);

    store.setFailing(false);
    assertReceives(chain);
  }

  @Test
  void blocksThatWereStoredButNotConsumedArePassedOnAfterARestart() {
    List<Bytes> chain = chain(3, "entry");
    ChannelStore store = storeWith(chain, 1);
    store.savePosition(2);

    follow(start("a", ORG), store);

    assertReceives(chain.subList(1, 3));
  }

  @Test
  void channelCanBeFollowedAgainOnlyAfterItsLogIsClosed() {
    List<Bytes> chain = chain(2, "entry");
    ChannelStore store = new InMemoryChannelStore();
    GossipService node = start("a", ORG);
    ChannelLog first = follow(node, store);
    first.publish(1, chain.getFirst());
    assertReceives(chain.subList(0, 1));
    assertThatIllegalStateException().isThrownBy(() -> follow(node, store));

    first.close();

    assertThatIllegalStateException().isThrownBy(() -> first.publish(2, chain.getLast()));
    follow(node, store).publish(2, chain.getLast());
    assertReceives(chain);
  }

  @Test
  void channelThatWasJoinedEarlierCannotBeFollowed() {
    GossipService node = start("a", ORG);
    node.joinChan(config);

    assertThatIllegalStateException()
        .isThrownBy(() -> follow(node, received::add))
        .withMessageContaining("instead of joinChan");
  }

  /** Returns a node that pushes to a log, but has no log itself. */
  private GossipService pusher() throws Exception {
    GossipService pusher = start("a", ORG);
    Await.result(pusher.joinChan(config), TIMEOUT);
    pusher.updateLedgerHeight(1, CHANNEL);
    GossipService reader = start("reader", ORG);
    follow(reader, received::add);
    connectToA(reader);
    await().atMost(TIMEOUT).until(() -> !pusher.peersOfChannel(CHANNEL).isEmpty());
    return pusher;
  }

  @Test
  void blocksThatArriveInAnyOrderAreAppliedOnceAndInOrder() throws Exception {
    List<Bytes> chain = chain(100, "entry");
    List<Integer> numbers = new ArrayList<>(IntStream.rangeClosed(1, 100).boxed().toList());
    Collections.shuffle(numbers, new Random(1));
    GossipService pusher = pusher();

    for (int number : numbers) {
      Await.result(pusher.gossipBlock(CHANNEL, number, chain.get(number - 1)), TIMEOUT);
    }

    assertReceives(chain);
  }

  @Test
  void blockOfAForkIsNotApplied() throws Exception {
    List<Bytes> chain = chain(2, "entry");
    GossipService pusher = pusher();
    Await.result(pusher.gossipBlock(CHANNEL, 2, chain(2, "fork").getLast()), TIMEOUT);
    pusher.close();

    ChannelLog publisher = follow(start("a", ORG), block -> {});
    publisher.publish(1, chain.get(0));
    publisher.publish(2, chain.get(1));

    assertReceives(chain);
  }

  @Test
  void publisherThatKnowsNoPeerYetLosesNothingIfItAwaitsACopyBeforeItCloses() throws Exception {
    List<Bytes> chain = chain(1, "entry");
    GossipService reader = start("reader", ORG);
    follow(reader, received::add);

    try (GossipService node = start("a", ORG)) {
      ChannelLog publisher = follow(node, block -> {});
      publisher.publish(1, chain.getFirst());
      connectToA(reader);
      publisher.awaitCopies(1, TIMEOUT);
    }

    assertReceives(chain);
  }

  @Test
  void blockThatIsPublishedJustBeforeTheNodeClosesIsPushed() {
    List<Bytes> chain = chain(20, "entry");
    GossipService reader = start("reader", ORG);
    follow(reader, received::add);

    try (GossipService node = start("a", ORG)) {
      ChannelLog publisher = follow(node, block -> {});
      connectToA(reader);
      await().atMost(TIMEOUT).until(() -> !node.peersOfChannel(CHANNEL).isEmpty());
      for (int number = 1; number <= chain.size(); number++) {
        publisher.publish(number, chain.get(number - 1));
      }
    }

    assertReceives(chain);
  }

  /** Without a peer to wait for, only the node's refusal can make {@code awaitCopies} fail. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void writerThatAnotherWriterHasOvertakenCannotContinue(int copies) {
    List<Bytes> chain = chain(2, "entry");
    ChannelLog rival = follow(start("a", ORG), block -> {});
    GossipService writer = start("writer", ORG);
    UnreliableStore store = new UnreliableStore(new InMemoryChannelStore());
    ChannelLog log = follow(writer, store);
    connectToA(writer);
    store.duringNextForce(() -> {
      rival.publish(1, chain(1, "rival").getFirst());
      await()
          .atMost(TIMEOUT)
          .until(() -> writer.view().channel(CHANNEL).orElseThrow().provenHeight() == 2);
    });

    log.publish(1, chain.getFirst());

    for (int number : List.of(1, 1, 2, 2)) {
      assertThatThrownBy(() -> log.awaitCopies(copies, TIMEOUT))
          .isInstanceOf(ForkedBlockException.class);
      assertThatThrownBy(() -> log.publish(number, chain.get(number - 1)))
          .isInstanceOf(ForkedBlockException.class)
          .hasMessageContaining("another publisher may be active");
    }
    assertThat(log.height()).isEqualTo(2);
  }

  private void publishAtA(List<Bytes> chain) {
    ChannelLog publisher = follow(start("a", ORG), block -> {});
    for (int number = 1; number <= chain.size(); number++) {
      publisher.publish(number, chain.get(number - 1));
    }
  }

  @Test
  void lastBlockIsOfferedAgainAlthoughNoOtherOneArrives() throws Exception {
    List<Bytes> chain = chain(1, "entry");
    publishAtA(chain);
    AtomicInteger attempts = new AtomicInteger();
    GossipService reader = start("reader", ORG);
    follow(
        reader,
        block -> {
          switch (attempts.incrementAndGet()) {
            case 1 -> ExceptionUtils.throwAsUncheckedException(new IOException("as from Kotlin"));
            case 2 -> throw new NoClassDefFoundError("driver");
            default -> received.add(block);
          }
        });

    connectToA(reader);

    assertReceives(chain);
  }

  @Test
  void arrivingBlocksCauseNoRetries() throws Exception {
    List<Bytes> chain = chain(50, "entry");
    publishAtA(chain);
    List<Long> failures = new CopyOnWriteArrayList<>();
    GossipService reader = start("reader", ORG);
    follow(
        reader,
        block -> {
          if (failures.size() < 5) {
            failures.add(System.nanoTime());
            throw new IllegalStateException("the database is down");
          }
          received.add(block);
        });

    connectToA(reader);

    assertReceives(chain);
    // One retry is immediate, and may follow the timer. A slow machine only lengthens the pauses.
    assertThat(Duration.ofNanos(failures.get(4) - failures.get(3)))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(1));
  }

  /** With a pause after each failure, the blocks would take far longer than the timeout. */
  @Test
  void singleFailureCausesNoPause() throws Exception {
    List<Bytes> chain = chain(200, "entry");
    publishAtA(chain);
    Set<Bytes> offered = ConcurrentHashMap.newKeySet();
    GossipService reader = start("reader", ORG);
    follow(
        reader,
        block -> {
          if (offered.add(block)) {
            throw new IllegalStateException("the transaction conflicts with another one");
          }
          received.add(block);
        });

    connectToA(reader);

    assertReceives(chain);
  }

  /** Far more blocks arrive than a subscription may hold. */
  @Test
  void consumerThatHangsDoesNotKeepTheLogFromStoring() {
    List<Bytes> chain = chain(300, "entry");
    NodeSettings fast = NodeSettings.defaults().faster(10);
    NodeSettings impatient =
        fast.with(
            fast.service()
                .with(limits -> {
                  limits.unreadBlocks = new Load(5, 1 << 20);
                  limits.readerTimeout = Duration.ofMillis(500);
                }));
    CompletableFuture<Void> database = new CompletableFuture<>();
    GossipService reader = nodes.node("reader").withExternalEndpoint().settings(impatient).start();
    ChannelLog log =
        follow(
            reader,
            block -> {
              database.join();
              received.add(block);
            });
    publishAtA(chain);
    connectToA(reader);

    await().atMost(TIMEOUT).until(() -> log.height() == chain.size() + 1);
    assertWaits(log, "the consumer has not returned");

    database.complete(null);
    assertReceives(chain);
  }

  @Test
  void writerMayStartAtTheBlockThatItHasNamed() {
    List<Bytes> chain = chain(11, "entry");
    ChannelLog log = follow(start("a", ORG), GapPolicy.startAt(10));

    log.publish(10, chain.get(9));
    log.publish(11, chain.get(10));

    assertReceives(chain.subList(9, 11));
  }

  @Test
  void firstBlockThatWasNamedByMistakeCanBeLowered() {
    List<Bytes> chain = chain(3, "entry");
    ChannelStore store = storeWith(chain, 1);
    store.savePosition(1);
    GossipService node = start("a", ORG);
    node.follow(config, store, (number, block) -> {}, GapPolicy.startAt(1_000)).close();

    node.follow(config, store, (number, block) -> received.add(block), GapPolicy.startAt(2));

    assertReceives(chain.subList(1, 3));
  }

  @Test
  void storeWithoutItsLastBlockIsRefused() {
    ChannelStore intact = storeWith(chain(1, "entry"), 1);
    InvocationHandler withoutBlocks =
        (proxy, method, arguments) ->
            method.getName().equals("read") ? Optional.empty() : method.invoke(intact, arguments);
    ChannelStore pruned =
        (ChannelStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ChannelStore.class}, withoutBlocks);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> follow(start("a", ORG), pruned))
        .withMessageContaining("lacks its last block");
  }

  /** The only peer that the restarted writer finds is empty, so no height could guide it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restartedWriterContinuesAfterTheBlockThatItHasStored(boolean wasLastPublished)
      throws Exception {
    List<Bytes> chain = chain(3, "entry");
    ChannelStore store = new InMemoryChannelStore();
    GossipService reader = start("reader", ORG);
    follow(reader, received::add);
    try (GossipService node = start("a", ORG)) {
      ChannelLog writer = node.follow(config, store, (number, block) -> {});
      connectToA(reader);
      writer.publish(1, chain.getFirst());
      writer.awaitCopies(1, TIMEOUT);
      if (!wasLastPublished) {
        nodes.network().separate("a", "reader");
      }
      writer.publish(2, chain.get(1));
    }
    nodes.network().separate("a", "reader");
    GossipService restarted = start("a", ORG);
    ChannelLog writer = restarted.follow(config, store, (number, block) -> {});
    GossipService empty = start("empty", ORG);
    follow(empty, block -> {});
    connectToA(empty);

    writer.publish(writer.height(), chain.get(2));
    nodes.network().rejoinAll();
    writer.awaitCopies(2, TIMEOUT);
    writer.publish(2, chain.get(1));

    assertReceives(chain);
  }

  @Test
  void applicationMayPublishWhileItHandlesABlock() throws Exception {
    List<Bytes> chain = chain(2, "entry");
    CompletableFuture<ChannelLog> self = new CompletableFuture<>();
    self.complete(
        follow(
            start("a", ORG),
            block -> {
              received.add(block);
              if (received.size() == 1) {
                assertThatCode(() -> self.join().publish(2, chain.getLast()))
                    .doesNotThrowAnyException();
              }
            }));

    self.join().publish(1, chain.getFirst());

    assertReceives(chain);
  }

  @Test
  void senderThatAwaitsEachAcknowledgmentLosesNoMessageOfABurst() throws Exception {
    AtomicInteger handled = new AtomicInteger();
    start("a", ORG)
        .acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(PrivateDataMessage.class))
        .consume(message -> {
          handled.incrementAndGet();
          message.acknowledge(null);
        });
    GossipService sender = start("sender", ORG);
    sender.connect(new Seed.Bootstrap(RunningNodes.internal("a")));
    await().atMost(TIMEOUT).until(() -> !sender.peers().isEmpty());
    var data = new PrivatePayload("notes", "app", "tx", Bytes.wrap(new byte[1000]), 0, Bytes.EMPTY);
    var message = GossipMessage.of(new PrivateDataMessage(data));

    for (int i = 0; i < 5_000; i++) {
      Await.result(sender.sendByCriteria(message, SendCriteria.of(TIMEOUT, 1, 1)), TIMEOUT);
    }

    assertThat(handled).hasValue(5_000);
  }
}
