// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.follower.RefusedBlockException;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.LedgerWriteException;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import dev.hearsay.peer.testing.FakeGossip;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelLifecycleTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C..C.");

  /** Returns a channel that has failed to store block 1. The disk is still full. */
  private ChannelLifecycle fillDisk() {
    ChannelLifecycle channel = join(CHAIN, 0);
    ledger.isFull = true;
    deliver(CHAIN, 1);
    return channel;
  }

  private void assertResumes(ChannelLifecycle channel) {
    ledger.isFull = false;
    loop.advance(10);
    deliver(CHAIN, 1, 2);
    assertThat(gossip.served()).containsExactly(0L, 1L, 2L);
    assertThat(channel.snapshot().failure()).isEmpty();
  }

  @Test
  void channelIsLeftWhileTheDiskIsFullAndThenResumes() {
    ChannelLifecycle channel = fillDisk();
    loop.advance(10);
    assertThat(gossip.isInChannel()).isFalse();
    assertThat(channel.snapshot().failure()).containsInstanceOf(LedgerWriteException.class);

    assertResumes(channel);
    assertThat(gossip.joins).hasSize(2);
  }

  @Test
  void fullDiskStopsTheNodeIfTheLedgerIsRequired() {
    isLedgerOptional = false;

    fillDisk();

    assertThat(fatal).singleElement().isInstanceOf(LedgerWriteException.class);
    fatal.clear();
  }

  @Test
  void rejoiningIsRetriedWhateverFails() {
    ChannelLifecycle channel = fillDisk();
    ledger.isFull = false;
    gossip.joinFailure = new IllegalStateException("planted");
    loop.advance(10);
    gossip.joinFailure = null;

    assertResumes(channel);
    assertThat(gossip.joins).hasSize(2);
  }

  @Test
  void blocksThatAFailedWriteHasLostAreCommittedAgain() {
    ChannelLifecycle channel = join(CHAIN, 0);
    deliver(CHAIN, 1, 2);
    ledger.isFull = true;
    deliver(CHAIN, 3);
    ledger.blocks.tailMap(1L).clear();

    assertResumes(channel);
    deliver(CHAIN, 3, 4);
    assertThat(ledger.height()).isEqualTo(5);
    assertThat(ledger.configuration()).contains(CHAIN.block(3));
  }

  @Test
  void rejectedBlockStopsTheChannelOnlyOnceTheEarlierBlocksAreDurable() {
    Chain chain = Chain.of("C.U");
    ChannelLifecycle channel = join(chain, 0);
    ledger.failsToForce = true;
    deliver(chain, 2, 1);
    ledger.blocks.tailMap(1L).clear();
    ledger.failsToForce = false;
    loop.advance(10);

    deliver(chain, 1, 2);

    assertThat(gossip.served()).containsExactly(0L, 1L);
    assertThat(channel.snapshot().failure()).containsInstanceOf(RefusedBlockException.class);
  }

  @Test
  void channelThatIsLeftWhileSuspendedStaysLeft() {
    await(fillDisk().leave());
    ledger.isFull = false;

    loop.advance(10);

    assertThat(gossip.joins).hasSize(1);
    assertThat(gossip.served()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 10})
  void nodeThatTakesOverASuspendedChannelJoinsItOnce(long secondsWithoutNode) {
    ChannelLifecycle channel = fillDisk();
    FakeGossip previous = gossip;
    await(channel.detach());
    ledger.isFull = false;
    loop.advance(secondsWithoutNode);
    gossip = newNode();
    attach(channel);

    assertResumes(channel);
    assertThat(previous.joins).hasSize(1);
    assertThat(gossip.joins).hasSize(1);
  }

  @Test
  void leavingStopsCommittingAndFetching() {
    leadership = Leadership.STATIC;
    ChannelLifecycle channel = join(CHAIN, 0);

    await(channel.leave());
    deliver(CHAIN, 1, 2, 3);

    assertThat(ledger.height()).isEqualTo(1);
    assertThat(gossip.isInChannel()).isFalse();
    assertThat(orderer.isOpen).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void listenerSeesEachBlockOnceAndInOrderDespiteAFailedWrite(long firstLost) {
    List<Long> before = new ArrayList<>();
    List<Long> after = new ArrayList<>();
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            before.add(number);
          }

          @Override
          public void committed(BlockSummary block, Bytes hash, int bytes) {
            after.add(block.number());
          }
        });
    Chain chain = Chain.of("C....");
    join(chain, 0);
    deliver(chain, 1, 2);
    ledger.isFull = true;
    deliver(chain, 3);
    ledger.blocks.tailMap(firstLost).clear();
    ledger.isFull = false;
    loop.advance(10);

    deliver(chain, 1, 2, 3, 4);

    assertThat(before).containsExactly(1L, 2L, 3L, 4L);
    assertThat(after).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void slowConsumerIsCheckpointedAndCanBeStoppedAfterEachBlock() {
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            loop.block(Duration.ofSeconds(1));
          }
        });
    Chain chain = Chain.of("C......");
    ChannelLifecycle channel = join(chain, 0);
    deliver(chain, 6, 5, 4, 3, 2, 1);
    assertThat(gossip.reportedHeight).isEqualTo(ledger.height());

    var detached = channel.detach();
    loop.advance(10);

    assertThat(detached).isCompleted();
    assertThat(ledger.height()).isBetween(2L, 4L);
  }

  @Test
  void publishedBlockIsStoredWhileThePublisherStillWaitsForTheNetwork() {
    CompletableFuture<Long> stored = new CompletableFuture<>();
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committed(BlockSummary block, Bytes hash, int bytes) {
            stored.complete(block.number());
          }
        });
    gossip.network = new CompletableFuture<>();

    var published = join(CHAIN, 0).publish(1, CHAIN.block(1));
    loop.advance(0);

    assertThat(stored).isCompletedWithValue(1L);
    assertThat(published).isNotDone();
  }

  @Test
  void snapshotIsCurrentWhileAConsumerRunsAndNeverChanges() {
    List<ChannelLifecycle> joined = new ArrayList<>();
    List<ChannelSnapshot> seen = new ArrayList<>();
    listeners.add(
        new CommitListener.Ignoring() {
          @Override
          public void committing(ChannelId channel, long number, Bytes block) {
            seen.add(joined.getFirst().snapshot());
          }
        });
    joined.add(join(CHAIN, 0));

    deliver(CHAIN, 2, 1);

    assertThat(seen).map(snapshot -> snapshot.position().height()).containsExactly(2L, 3L);
  }

  @Test
  void writeThatHangsIsReportedAsAnObstacle() {
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(channel.obstacle().orElse("")).doesNotContain("has not returned");

    loop.block(Duration.ofSeconds(30));

    assertThat(channel.obstacle().orElseThrow()).contains("the ledger has not returned");
  }

  @Test
  void obstacleIsTheMostImportantOfTheReasonsThatApply() {
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(channel.obstacle()).contains("no peer in the channel is reachable");

    gossip.peer("peer", 0, 1, CHAIN::block);
    assertThat(channel.obstacle()).isEmpty();

    await(gossip.leave());
    assertThat(channel.obstacle()).contains("the node has left the channel");

    loop.block(Duration.ofSeconds(30));
    assertThat(channel.obstacle().orElseThrow()).contains("the ledger has not returned");
  }

  @Test
  void failureIsTheFirstObstacle() {
    ChannelLifecycle channel = fillDisk();
    loop.block(Duration.ofSeconds(30));

    assertThat(channel.obstacle())
        .contains(
            "the channel has stopped: " + channel.snapshot().failure().orElseThrow().getMessage());
  }

  @Test
  void missingBlockIsAnObstacle() {
    ChannelLifecycle channel = join(CHAIN, 0);
    gossip.peer("peer", 3, 5, CHAIN::block);

    loop.advance(60);

    assertThat(channel.snapshot().waiting()).contains("block 1");
    assertThat(channel.obstacle()).contains(channel.snapshot().waiting());
  }

  @Test
  void leadersObstacleQuotesItsOrdererButThePublicOutageDoesNot() {
    leadership = Leadership.STATIC;
    ChannelLifecycle channel = join(CHAIN, 0);
    assertThat(channel.obstacle()).isEmpty();
    assertThat(channel.snapshot().ordererOutage()).isEqualTo("no orderer is sending blocks");

    orderer.end(DeliveryEnd.FORBIDDEN);
    loop.advance(1);

    assertThat(channel.obstacle()).contains(channel.snapshot().delivery().orElseThrow().problem());
    assertThat(channel.snapshot().ordererOutage()).endsWith(": FORBIDDEN");
  }
}
