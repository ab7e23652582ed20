// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.Await;
import dev.hearsay.application.service.BlockNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import example.Replica;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.util.ExceptionUtils;

/** The code in {@code docs/howto/use-the-service.md}, under the conditions of real use. */
@Timeout(300)
class ReplicaFaultsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final MemoryNodes nodes = new MemoryNodes();
  private final KeylessAuthority authority = nodes.authority;
  private final ChannelConfig config = authority.newChannel(CHANNEL, ORG, new OrgId("Org2MSP"));
  private final List<Bytes> received = new CopyOnWriteArrayList<>();

  private static void connectToA(GossipService node) {
    node.connect(new Seed.Anchor(Endpoint.of("a", 7051), ORG));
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

  private void assertReceives(List<Bytes> chain) {
    await().atMost(TIMEOUT).until(() -> received.size() >= chain.size());
    assertThat(received).isEqualTo(chain);
  }

  /** The node has room for only the latest blocks, so older ones must come from the replica. */
  @ParameterizedTest
  @CsvSource({"100, Org1MSP", "100, Org2MSP", "400, Org1MSP"})
  void lateNodeGetsEveryBlockWhileMoreAreBeingPublished(int count, String org) throws Exception {
    List<Bytes> chain = chain(count, "entry");
    GossipService first = nodes.start("a", ORG);
    first.limitStoredBlocks(4_000);
    Replica publisher = new Replica(first, config, block -> {});
    for (int number = 1; number <= count - 10; number++) {
      publisher.publish(number, chain.get(number - 1));
    }

    GossipService late = nodes.start("late", new OrgId(org));
    new Replica(late, config, received::add);
    connectToA(late);
    await().atMost(TIMEOUT).until(() -> !late.peersOfChannel(CHANNEL).isEmpty());
    for (int number = count - 9; number <= count; number++) {
      publisher.publish(number, chain.get(number - 1));
    }

    assertReceives(chain);
    assertThat(KeylessAuthority.dataOf(received.getLast()).toUtf8()).isEqualTo("entry");
  }

  /** A node that may skip blocks gives up when its only peer says that it does not have them. */
  @Test
  void replicaWaitsWhileTheOnlyHolderOfOlderBlocksIsUnreachable() throws Exception {
    List<Bytes> chain = chain(3, "entry");
    Replica holder = new Replica(nodes.start("a", ORG), config, block -> {});
    holder.publish(1, chain.get(0));
    holder.publish(2, chain.get(1));
    GossipService writer = nodes.start("writer", ORG);
    GossipService reader = nodes.start("reader", ORG);
    GossipService impatient = nodes.start("impatient", ORG);
    Replica publisher = new Replica(writer, config, block -> {});
    new Replica(reader, config, received::add);
    List<BlockNews> news = new CopyOnWriteArrayList<>();
    impatient.acceptBlocks(CHANNEL).consume(news::add);
    impatient.joinChan(config);
    impatient.updateLedgerHeight(1, CHANNEL);
    reader.connect(new Seed.Bootstrap(Endpoint.of("writer", 7051)));
    await().atMost(TIMEOUT).until(() -> !writer.peersOfChannel(CHANNEL).isEmpty());
    publisher.publish(3, chain.get(2));
    impatient.connect(new Seed.Bootstrap(Endpoint.of("writer", 7051)));
    await()
        .atMost(TIMEOUT)
        .until(() -> news.stream().anyMatch(BlockNews.GivenUp.class::isInstance));

    connectToA(reader);

    assertReceives(chain);
  }

  /** Returns a node that pushes to a replica, but has no replica itself. */
  private GossipService pusher() throws Exception {
    GossipService pusher = nodes.start("a", ORG);
    Await.result(pusher.joinChan(config), TIMEOUT);
    pusher.updateLedgerHeight(1, CHANNEL);
    GossipService reader = nodes.start("reader", ORG);
    new Replica(reader, config, received::add);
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

    Replica publisher = new Replica(nodes.start("a", ORG), config, block -> {});
    publisher.publish(1, chain.get(0));
    publisher.publish(2, chain.get(1));

    assertReceives(chain);
  }

  @Test
  void publisherThatKnowsNoPeerYetLosesNothingIfItAwaitsACopyBeforeItCloses() throws Exception {
    List<Bytes> chain = chain(1, "entry");
    GossipService reader = nodes.start("reader", ORG);
    new Replica(reader, config, received::add);

    try (GossipService node = nodes.start("a", ORG)) {
      Replica publisher = new Replica(node, config, block -> {});
      publisher.publish(1, chain.getFirst());
      connectToA(reader);
      publisher.awaitCopies(1);

      assertThat(received).isEqualTo(chain);
    }
  }

  private void publishAtA(List<Bytes> chain) throws Exception {
    Replica publisher = new Replica(nodes.start("a", ORG), config, block -> {});
    for (int number = 1; number <= chain.size(); number++) {
      publisher.publish(number, chain.get(number - 1));
    }
  }

  @Test
  void lastBlockIsOfferedAgainAlthoughNoOtherOneArrives() throws Exception {
    List<Bytes> chain = chain(1, "entry");
    publishAtA(chain);
    AtomicInteger attempts = new AtomicInteger();
    GossipService reader = nodes.start("reader", ORG);
    new Replica(
        reader,
        config,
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
    GossipService reader = nodes.start("reader", ORG);
    new Replica(
        reader,
        config,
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
    GossipService reader = nodes.start("reader", ORG);
    new Replica(
        reader,
        config,
        block -> {
          if (offered.add(block)) {
            throw new IllegalStateException("the transaction conflicts with another one");
          }
          received.add(block);
        });

    connectToA(reader);

    assertReceives(chain);
  }

  /** The application waits until far more blocks have arrived than a subscription may hold. */
  @Test
  void applicationThatWaitsLongerThanASubscriberMayStillGetsEveryBlock() throws Exception {
    List<Bytes> chain = chain(300, "entry");
    NodeSettings fast = NodeSettings.defaults().faster(10);
    NodeSettings impatient =
        fast.with(
            fast.service()
                .with(limits -> {
                  limits.unreadBlocks = new Load(5, 1 << 20);
                  limits.readerPatience = Duration.ofMillis(500);
                }));
    CompletableFuture<Void> farBehind = new CompletableFuture<>();
    GossipService reader =
        nodes.start(
            "reader",
            ORG,
            impatient,
            event -> {
              if (event instanceof GossipEvent.BlockDelivered block && block.number() == 150) {
                farBehind.complete(null);
              }
            });
    new Replica(
        reader,
        config,
        block -> {
          farBehind.join();
          received.add(block);
        });
    publishAtA(chain);

    connectToA(reader);

    assertReceives(chain);
  }

  /** The only peer that the restarted writer finds is empty, so no height could guide it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restartedWriterContinuesAfterTheBlockThatItHasStored(boolean wasLastPublished)
      throws Exception {
    List<Bytes> chain = chain(3, "entry");
    Bytes stored = chain.get(1);
    GossipService reader = nodes.start("reader", ORG);
    new Replica(reader, config, received::add);
    try (GossipService node = nodes.start("a", ORG)) {
      Replica writer = new Replica(node, config, block -> {});
      connectToA(reader);
      writer.publish(1, chain.getFirst());
      if (wasLastPublished) {
        writer.publish(2, stored);
      }
      writer.awaitCopies(1);
    }
    nodes.network.separate("a", "reader");
    GossipService restarted = nodes.start("a", ORG);
    Replica writer = new Replica(restarted, config, block -> {});
    GossipService empty = nodes.start("empty", ORG);
    new Replica(empty, config, block -> {});
    connectToA(empty);
    await().atMost(TIMEOUT).until(() -> !restarted.peersOfChannel(CHANNEL).isEmpty());

    writer.publish(2, stored);
    writer.publish(3, chain.get(2));
    nodes.network.rejoinAll();
    writer.awaitCopies(2);
    writer.publish(2, stored);

    assertThat(received).isEqualTo(chain);
  }

  @Test
  void applicationMayPublishWhileItHandlesABlock() throws Exception {
    List<Bytes> chain = chain(2, "entry");
    CompletableFuture<Replica> self = new CompletableFuture<>();
    self.complete(
        new Replica(
            nodes.start("a", ORG),
            config,
            block -> {
              received.add(block);
              if (received.size() == 1) {
                assertThatCode(() -> self.join().publish(2, chain.getLast()))
                    .doesNotThrowAnyException();
              }
            }));

    self.join().publish(1, chain.getFirst());

    assertThat(received).isEqualTo(chain);
  }

  @Test
  void senderThatAwaitsEachAcknowledgmentLosesNoMessageOfABurst() throws Exception {
    AtomicInteger handled = new AtomicInteger();
    nodes
        .start("a", ORG)
        .acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(PrivateDataMessage.class))
        .consume(message -> {
          handled.incrementAndGet();
          message.acknowledge(null);
        });
    GossipService sender = nodes.start("sender", ORG);
    sender.connect(new Seed.Bootstrap(Endpoint.of("a", 7051)));
    await().atMost(TIMEOUT).until(() -> !sender.peers().isEmpty());
    var data = new PrivatePayload("notes", "app", "tx", Bytes.wrap(new byte[1000]), 0, Bytes.EMPTY);
    var message = GossipMessage.of(new PrivateDataMessage(data));

    for (int i = 0; i < 5_000; i++) {
      Await.result(sender.sendByCriteria(message, SendCriteria.of(TIMEOUT, 1, 1)), TIMEOUT);
    }

    assertThat(handled).hasValue(5_000);
  }
}
