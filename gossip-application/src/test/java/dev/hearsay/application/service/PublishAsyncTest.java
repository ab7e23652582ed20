// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.acceptance.InterceptedNode;
import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.ChannelStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bursts of published blocks, and their confirmation. */
@Timeout(300)
class PublishAsyncTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final ChannelConfig config = nodes.authority().newChannel(CHANNEL, ORG);
  private final List<Bytes> chain = new ArrayList<>(List.of(Bytes.EMPTY));
  private final GatedStore store = new GatedStore();
  private final GatedStore peerStore = new GatedStore();
  private final GossipService node = nodes.node("a").org(ORG).withExternalEndpoint().start();
  private final ChannelLog log = node.follow(config, store, (_, _) -> {});

  /** A store whose forces wait for a gate. */
  private static final class GatedStore implements ChannelStore {
    final ChannelStore blocks = new InMemoryChannelStore();
    final AtomicInteger forces = new AtomicInteger();
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    volatile Runnable onForce = () -> {};

    void hold() {
      forces.set(0);
      gate = new CompletableFuture<>();
    }

    @Override
    public void force() {
      forces.incrementAndGet();
      onForce.run();
      gate.join();
    }

    @Override
    public void append(long number, Bytes block) {
      blocks.append(number, block);
    }

    @Override
    public Optional<Bytes> read(long number) {
      return blocks.read(number);
    }

    @Override
    public long height() {
      return blocks.height();
    }

    @Override
    public long position() {
      return blocks.position();
    }

    @Override
    public void savePosition(long number) {
      blocks.savePosition(number);
    }
  }

  @AfterEach
  void openGates() {
    store.gate.complete(null);
    peerStore.gate.complete(null);
  }

  private Bytes block(int number) {
    while (chain.size() <= number) {
      Bytes entry = Bytes.utf8("entry " + chain.size());
      chain.add(nodes.authority().newBlock(CHANNEL, chain.size(), chain.getLast(), entry));
    }
    return chain.get(number);
  }

  private List<CompletionStage<Void>> publish(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(n -> log.publishAsync(n, block(n))).toList();
  }

  private GossipService startPeer() throws Exception {
    GossipService peer = nodes.node("b").org(ORG).withExternalEndpoint().start();
    peer.follow(config, peerStore, (_, _) -> {});
    peer.connect(new Seed.Anchor(RunningNodes.external("a"), ORG));
    log.awaitCopies(1, TIMEOUT);
    return peer;
  }

  @Test
  void burstSharesAForceAndReachesNoPeerBeforeIt() throws Exception {
    GossipService peer = startPeer();
    store.hold();
    List<CompletionStage<Void>> stages = new ArrayList<>(publish(1, 1));
    await().atMost(TIMEOUT).until(() -> store.forces.get() == 1);

    stages.addAll(publish(2, 100));

    assertThatThrownBy(() -> log.awaitCopies(1, Duration.ofMillis(200)))
        .isInstanceOf(TimeoutException.class);
    assertThat(stages).noneMatch(stage -> stage.toCompletableFuture().isDone());
    assertThat(peer.view().channel(CHANNEL).orElseThrow().provenHeight()).isEqualTo(1);
    store.gate.complete(null);
    log.awaitCopies(1, TIMEOUT);
    assertThat(peerStore.read(100)).contains(block(100));
    assertThat(stages).allSatisfy(stage -> assertThat(stage).succeedsWithin(TIMEOUT));
    assertThat(store.forces).hasValue(2);
  }

  /** {@code PublishBurstTest} shows how the node paces each kind of publisher. */
  @Test
  void onlyAnAsynchronousPublisherIsPacedByThePeersQueues() {
    Queue<Command.Gossip> commands = new ConcurrentLinkedQueue<>();
    NodeMaker observed =
        InterceptedNode.maker(
            now -> now,
            input -> {
              if (input instanceof Input.Commanded(long _, Command.Gossip command)) {
                commands.add(command);
              }
            });
    GossipService writer = nodes.node("c").org(ORG).maker(observed).start();
    ChannelLog observedLog = writer.follow(config, new InMemoryChannelStore(), (_, _) -> {});

    observedLog.publish(1, block(1));
    var _ = observedLog.publishAsync(2, block(2));
    observedLog.publish(3, block(3));

    await().atMost(TIMEOUT).until(() -> commands.size() == 3);
    assertThat(commands).map(Command.Gossip::runsAhead).containsExactly(false, true, false);
  }

  @Test
  void publisherWaitsOnceItIsFarAheadOfTheStore() {
    block(101);
    store.hold();
    publish(1, 100);

    Thread publisher = Thread.ofPlatform().start(() -> publish(101, 101));

    await().atMost(TIMEOUT).until(() -> publisher.getState() == Thread.State.WAITING);
    store.gate.complete(null);
    await().atMost(TIMEOUT).until(() -> log.height() == 102);
  }

  /** Each force lasts until the publisher has queued more blocks, so the queue never empties. */
  @Test
  void endlessBurstKeepsSharingForcesAndDoesNotDeepenTheStack() {
    block(3_000);
    Thread publisher = Thread.ofPlatform().unstarted(() -> publish(1, 3_000));
    AtomicInteger deepest = new AtomicInteger();
    store.onForce =
        () -> {
          deepest.accumulateAndGet(Thread.currentThread().getStackTrace().length, Math::max);
          while (publisher.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
          }
        };

    publisher.start();

    await().atMost(TIMEOUT).until(() -> log.height() == 3_001);
    assertThat(deepest).hasValueLessThan(200);
    assertThat(store.forces).hasValueLessThan(1_000);
  }

  @Test
  void peerCountsOnlyOnceItHasForcedTheBlock() throws Exception {
    startPeer();
    peerStore.hold();
    log.publish(1, block(1));
    await().atMost(TIMEOUT).until(() -> peerStore.forces.get() == 1);

    assertThatThrownBy(() -> log.awaitCopies(1, Duration.ofMillis(300)))
        .isInstanceOf(TimeoutException.class)
        .hasMessage("only 0 of 1 peers in channel mychannel have stored block 1");

    peerStore.gate.complete(null);
    log.awaitCopies(1, TIMEOUT);
  }

  @Test
  void failedBlockFailsTheRestOfTheBurstAndItsConfirmationButNotTheNextAttempt() throws Exception {
    Bytes forked = nodes.authority().newBlock(CHANNEL, 2, block(2), Bytes.utf8("other"));
    CompletionStage<Void> first = log.publishAsync(1, block(1));

    CompletionStage<Void> second = log.publishAsync(2, forked);
    CompletionStage<Void> third = log.publishAsync(3, block(3));

    assertThat(first).succeedsWithin(TIMEOUT);
    assertThatThrownBy(() -> Await.result(second, TIMEOUT))
        .isInstanceOf(ForkedBlockException.class);
    assertThatIllegalStateException().isThrownBy(() -> Await.result(third, TIMEOUT));
    assertThatIllegalStateException()
        .isThrownBy(() -> log.awaitCopies(0, TIMEOUT))
        .withMessageContaining("block 2 is missing");
    log.publish(2, block(2));
    log.awaitCopies(0, TIMEOUT);
    assertThat(log.height()).isEqualTo(3);
  }

  @Test
  void dependentStageMayPublish() {
    store.hold();
    Bytes next = block(2);
    CompletionStage<Void> both = log.publishAsync(1, block(1)).thenRun(() -> log.publish(2, next));

    store.gate.complete(null);

    assertThat(both).succeedsWithin(TIMEOUT);
    assertThat(log.height()).isEqualTo(3);
  }

  @Test
  void closingEndsEveryStage() {
    store.hold();
    List<CompletionStage<Void>> stages = publish(1, 100);

    CompletableFuture<Void> closed = CompletableFuture.runAsync(log::close);
    store.gate.complete(null);

    assertThat(closed).succeedsWithin(TIMEOUT);
    await()
        .atMost(TIMEOUT)
        .until(() -> stages.stream().allMatch(it -> it.toCompletableFuture().isDone()));
    assertThat(stages)
        .filteredOn(stage -> !stage.toCompletableFuture().isCompletedExceptionally())
        .hasSize((int) store.height() - 1);
  }

  @Test
  void closingEndsTheStageOfABlockThatIsAlreadyStored() {
    store.hold();
    var _ = log.publishAsync(1, block(1));
    await().atMost(TIMEOUT).until(() -> store.forces.get() == 1);
    List<CompletionStage<Void>> again =
        IntStream.range(0, 99).mapToObj(_ -> log.publishAsync(1, block(1))).toList();
    CompletableFuture<Void> closed = CompletableFuture.runAsync(log::close);
    await().atMost(TIMEOUT).until(() -> log.waiting().equals(Optional.of("the log is closed")));

    store.gate.complete(null);

    assertThat(closed).succeedsWithin(TIMEOUT);
    assertThat(again).allSatisfy(stage -> assertThat(stage).succeedsWithin(TIMEOUT));
  }

  @Test
  void negativeNumberOfPeersIsRefused() {
    log.publish(1, block(1));

    assertThatIllegalArgumentException().isThrownBy(() -> log.awaitCopies(-1, TIMEOUT));
  }
}
