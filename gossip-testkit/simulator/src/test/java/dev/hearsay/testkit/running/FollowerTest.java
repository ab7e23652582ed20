// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static dev.hearsay.application.acceptance.RunningNodes.heightOfItsOnlyPeer;
import static dev.hearsay.testkit.running.FollowedChannel.follow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.ledger.BlockLog;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commits delivered blocks of a node without a ledger, and reports the height. */
@Timeout(300)
@Tag("slow")
class FollowerTest {

  private static final Load SMALL = new Load(4, 1 << 20);

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final RunningNode alice = nodes.start("alice");
  private final RecordingLedger stored = new RecordingLedger();

  @TempDir private Path folder;

  @Test
  @Tag("smoke")
  void heightGrowsWithBlocksAndIsPublished() {
    RunningNode bob = joinWithBob();
    FollowedChannel ledger = follow(bob);

    publish(alice, 1, 2, 3);

    awaitUntil(() -> ledger.height() == 4);
    awaitUntil(() -> heightOfItsOnlyPeer(alice) == 4);
  }

  @Test
  void blockOfAForkThatCameTooEarlyIsNotCommitted() {
    RunningNode bob = joinWithBob();
    FollowedChannel ledger = follow(bob, stored);
    List<Bytes> right = nodes.chain("right", 3);

    done(alice.gossip(RunningNodes.block(2, nodes.chain("fork", 2).getLast())));
    for (int number = 1; number <= right.size(); number++) {
      done(alice.gossip(RunningNodes.block(number, right.get(number - 1))));
    }

    awaitUntil(() -> ledger.height() == 4);
    assertThat(stored.blocks).isEqualTo(right);
  }

  @Test
  void blocksAreCommittedInOrderWhateverTheOrderOfArrival() {
    RunningNode bob = joinWithBob();
    FollowedChannel ledger = follow(bob, stored);

    publish(alice, 3, 2, 5, 1, 4);

    awaitUntil(() -> ledger.height() == 6);
    assertThat(stored.numbers).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void committedAndWaitingBlocksAreReportedAsEvents() {
    RunningNode bob = joinWithBob();
    FollowedChannel ledger = follow(bob);

    publish(alice, 1, 3);

    awaitUntil(() -> ledger.height() == 2);
    awaitUntil(() -> lastNumberOfWaitingBlocks(bob) == 1);
    assertThat(nodes.eventsOf(bob).count(GossipEvent.BlockCommitted.class)).isEqualTo(1);

    publish(alice, 2);

    awaitUntil(() -> ledger.height() == 4);
    assertThat(lastNumberOfWaitingBlocks(bob)).isZero();
    assertThat(nodes.eventsOf(bob).count(GossipEvent.BlockCommitted.class)).isEqualTo(3);
  }

  private int lastNumberOfWaitingBlocks(RunningNode node) {
    var events = nodes.eventsOf(node).events(GossipEvent.BlocksWaiting.class);
    return events.isEmpty() ? 0 : events.getLast().count();
  }

  @Test
  void blocksBeforeAMissingOneAreKeptHoweverManyThereAre() {
    RunningNode bob = nodes.start("bob", ServiceSettings.defaults().withUnread(SMALL));
    nodes.joinChannel();
    FollowedChannel ledger = follow(bob);

    publish(alice, LongStream.rangeClosed(2, 60).toArray());
    publish(alice, 1);

    awaitUntil(() -> ledger.height() == 61);
  }

  /** The node closes a subscription that is not being read. */
  @Test
  void subscriptionIsReadWhileTheLedgerHangs() {
    RunningNode bob = joinWithBob();
    List<Subscription<?>> opened = new CopyOnWriteArrayList<>();
    stored.disk = new CompletableFuture<>();
    FollowedChannel ledger = follow(recording(opened, bob), stored);
    publish(alice, 1);
    awaitUntil(() -> stored.numbers.size() == 1);
    publish(alice, 2, 3);
    awaitUntil(() -> deliveredTo(bob) == 3);

    bob.close();

    awaitUntil(() -> opened.getFirst().hasEnded());
    stored.disk.complete(null);
    done(ledger.termination());
    assertThat(stored.numbers).containsExactly(1L, 2L, 3L);
  }

  @Test
  void blocksThatNoPeerHasAreSkippedWithoutDelayingOtherSubscribers() {
    RunningNode bob = nodes.start("bob", ServiceSettings.defaults().withUnread(SMALL));
    nodes.joinChannel();
    FollowedChannel ledger = follow(bob, stored);
    List<Long> seen = new CopyOnWriteArrayList<>();
    bob.accept(MessageFilter.blocksOf(CHANNEL)).consume(message -> seen.add(numberOf(message)));

    publish(alice, LongStream.rangeClosed(50, 60).toArray());

    awaitUntil(() -> ledger.height() == 61);
    assertThat(stored.numbers)
        .containsExactlyElementsOf(LongStream.rangeClosed(50, 60).boxed().toList());
    awaitUntil(() -> seen.size() == 11);
    assertThat(nodes.eventsOf(bob).count(GossipEvent.BlocksSkipped.class)).isEqualTo(1);
  }

  private static long numberOf(ChannelMessage message) {
    return ((Content.DataMessage) message.content()).payload().number();
  }

  @Test
  void newFollowerDoesNotWaitForBlocksDeliveredBefore() {
    RunningNode bob = joinWithBob();
    publish(alice, 1, 2, 5);
    awaitUntil(() -> deliveredTo(bob) == 3);

    FollowedChannel ledger = follow(bob, stored);
    publish(alice, 3, 4, 6);

    awaitUntil(() -> ledger.height() == 7);
    assertThat(stored.numbers).containsExactly(3L, 4L, 6L);
  }

  @Test
  void followerContinuesAfterLeavingAndJoining() {
    RunningNode bob = joinWithBob();
    FollowedChannel ledger = follow(bob, stored);
    publish(alice, 1, 2, 3);
    awaitUntil(() -> ledger.height() == 4);

    done(bob.leaveChan(CHANNEL));
    done(bob.joinChan(RunningNodes.config(1)));

    awaitUntil(() -> heightInChannel(bob) == 4);
    publish(alice, 4);
    awaitUntil(() -> ledger.height() == 5);
    assertThat(stored.numbers).containsExactly(1L, 2L, 3L, 4L);
  }

  private long deliveredTo(RunningNode node) {
    return nodes.eventsOf(node).count(GossipEvent.BlockDelivered.class);
  }

  @Test
  void publisherAddsItsOwnBlocks() {
    joinWithBob();
    FollowedChannel ledger = follow(alice);

    ledger.add(2, Bytes.utf8("two"));
    ledger.add(1, Bytes.utf8("one"));
    ledger.add(1, Bytes.utf8("one again"));

    assertThat(ledger.height()).isEqualTo(3);
    awaitUntil(() -> heightInChannel(alice) == 3);
  }

  @Test
  void publishedBlockIsStoredOnlyIfTheNodeAcceptsIt() {
    FollowedChannel ledger = follow(alice, stored);
    List<Bytes> right = nodes.chain("right", 2);
    done(ledger.publish(1, right.getFirst()));

    assertThatThrownBy(() -> done(ledger.publish(2, nodes.chain("fork", 2).getLast())))
        .isInstanceOf(ForkedBlockException.class);

    assertThat(stored.blocks).containsExactly(right.getFirst());
  }

  @Test
  void severalBlocksOfAPublisherAreMadeDurableAndReportedTogether() {
    joinWithBob();
    FollowedChannel ledger = follow(alice, stored);
    // the first news, about blocks before the ledger, would make stored blocks durable, too
    awaitUntil(() -> nodes.eventsOf(alice).count(GossipEvent.BlocksWaiting.class) == 1);
    ledger.addLater(1, Bytes.utf8("one"));
    ledger.addLater(2, Bytes.utf8("two"));

    assertThat(ledger.height()).isEqualTo(3);
    assertThat(nodes.eventsOf(alice).count(GossipEvent.BlockCommitted.class)).isZero();

    ledger.force();

    assertThat(stored.forced).isEqualTo(1);
    assertThat(nodes.eventsOf(alice).count(GossipEvent.BlockCommitted.class)).isEqualTo(2);
    awaitUntil(() -> heightInChannel(alice) == 3);
  }

  @Test
  void blockLogIsResumedAfterARestart() {
    RunningNode bob = joinWithBob();
    FollowedChannel first = follow(bob, BlockLog.open(log(), 1));
    publish(alice, 1, 2);
    awaitUntil(() -> first.height() == 3);
    first.close();
    done(first.termination());

    FollowedChannel second = follow(bob, BlockLog.open(log(), 1));
    assertThat(second.height()).isEqualTo(3);
    publish(alice, 3);

    awaitUntil(() -> second.height() == 4);
  }

  @Test
  void followerStopsWithTheNode() {
    FollowedChannel ledger = follow(alice);

    alice.close();

    assertThat(ledger.termination()).succeedsWithin(RunningNodes.TIMEOUT);
  }

  @Test
  void lateFollowerGetsTheBlocksInTheLogOfAnotherNode() {
    int blocks = 200;
    BlockLog full = BlockLog.open(log(), 1);
    for (long number = 1; number <= blocks; number++) {
      full.appendLater(number, nodes.serializedBlock(number));
    }
    RunningNode bob = joinWithBob();
    follow(alice, full);

    FollowedChannel late = follow(bob, BlockLog.open(folder.resolve("late.log"), 1));

    awaitUntil(() -> late.height() == blocks + 1);
    assertThat(nodes.eventsOf(bob).count(GossipEvent.BlocksSkipped.class)).isZero();
  }

  @Test
  void failingLedgerEndsTheFollowerAndNotTheNode() {
    RunningNode bob = joinWithBob();
    stored.capacity = 1;
    FollowedChannel ledger = follow(bob, stored);

    publish(alice, 1, 2);

    assertThatThrownBy(() -> done(ledger.termination()))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("no space");

    assertThat(bob.peersOfChannel(CHANNEL)).hasSize(1);
  }

  @Test
  void refusedBlockEndsTheLedgerAndKeepsTheBlocksBefore() {
    RunningNode bob = joinWithBob();
    stored.refused = 3;
    FollowedChannel ledger = follow(bob, stored);

    publish(alice, 3, 4, 2, 1);

    assertThatThrownBy(() -> done(ledger.termination()))
        .isInstanceOf(RefusedBlockException.class)
        .hasMessage("block 3 is refused");
    assertThat(stored.numbers).containsExactly(1L, 2L);
    awaitUntil(() -> heightInChannel(bob) == 3);
    assertThat(nodes.eventsOf(bob).events(GossipEvent.Rejected.class))
        .contains(
            new GossipEvent.Rejected(
                Rejection.BAD_BLOCK, "channel " + CHANNEL, "block 3 is refused"));
    assertThat(bob.peersOfChannel(CHANNEL)).hasSize(1);
  }

  @Test
  void noBlockIsAddedAfterOneThatTheLedgerRejected() {
    stored.capacity = 1;
    FollowedChannel ledger = follow(alice, stored);
    ledger.add(1, Bytes.utf8("one"));

    assertThatThrownBy(() -> ledger.add(2, Bytes.utf8("two")))
        .isInstanceOf(UncheckedIOException.class);
    stored.capacity = 10;
    assertThatThrownBy(() -> ledger.add(3, Bytes.utf8("three")))
        .isInstanceOf(IllegalStateException.class);

    assertThatThrownBy(() -> done(ledger.termination())).isInstanceOf(UncheckedIOException.class);
    assertThat(stored.numbers).containsExactly(1L);
  }

  /** A service that records the subscriptions that are opened. */
  private static CommitService recording(List<Subscription<?>> opened, CommitService real) {
    return (CommitService)
        Proxy.newProxyInstance(
            CommitService.class.getClassLoader(),
            new Class<?>[] {CommitService.class},
            (proxy, method, arguments) -> {
              try {
                Object result = method.invoke(real, arguments);
                if (result instanceof Subscription<?> subscription) {
                  opened.add(subscription);
                }
                return result;
              } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
              }
            });
  }

  /** Starts a second node, and joins the channel with both nodes. */
  private RunningNode joinWithBob() {
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    return bob;
  }

  private void publish(GossipService service, long... numbers) {
    for (long number : numbers) {
      done(service.gossip(nodes.block(number)));
    }
  }

  private static long heightInChannel(GossipService service) {
    return service
        .selfChannelInfo(CHANNEL)
        .map(info -> ((Content.StateInfo) info.content()).properties().ledgerHeight())
        .orElse(0L);
  }

  private Path log() {
    return folder.resolve("blocks.log");
  }
}
