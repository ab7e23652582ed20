// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.commit.SimulatedDisk.Failure;
import dev.hearsay.testkit.crypto.KeylessBlock;
import java.time.Duration;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a ledger ends up with every block, whichever block it started with. */
@Tag("slow")
final class BackfillTest {

  private static final int OLD_BLOCKS = 300;
  private static final int MEGABYTE = 1 << 20;

  private final CommittingNetwork network = new CommittingNetwork(false);

  /** Orders old blocks and a configuration block, and waits until a leader has stored them. */
  private SimulatedCommitter leaderWithHistory(int count, int bytes) {
    network.order(Kind.ORDERER_CHANGE);
    network.order(count, bytes);
    network.order(Kind.ORDERER_CHANGE);
    SimulatedCommitter leader = network.startAtGenesis("leader1", ORG1);
    network.awaitHeight(leader);
    return leader;
  }

  /** Restarts a node, so that it has blocks only in its ledger and not in memory. */
  private void restart(SimulatedCommitter committer) {
    committer.node().kill();
    network.start(committer);
  }

  @Test
  @Tag("smoke")
  void followerBackfillsBlocksOfFormerOrderersFromAPeer() {
    leaderWithHistory(OLD_BLOCKS, 10);

    assertThat(network.awaitWholeChain(network.startAtLatest("late", ORG1)))
        .isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void onlyNodeOfItsOrganizationBackfillsFromAnotherOrganization() {
    leaderWithHistory(OLD_BLOCKS, 10);

    assertThat(network.awaitWholeChain(network.startAtLatest("late", ORG2)))
        .isLessThan(Duration.ofSeconds(20));
  }

  @Test
  void leaderWithoutPeersBackfillsFromTheOrderers() {
    network.order(OLD_BLOCKS, 10);
    network.order(Kind.ANCHOR_PEERS);

    assertThat(network.awaitWholeChain(network.startAtLatest("leader1", ORG1)))
        .isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void blocksThatAreMuchLargerThanTheirSuccessorsAreBackfilled() {
    network.order(12, 2 * MEGABYTE);
    network.order(30, 10);
    network.order(Kind.ANCHOR_PEERS);
    SimulatedCommitter leader = network.startAtLatest("leader1", ORG1);

    network.awaitWholeChain(leader);
    SimulatedCommitter follower = network.startAtLatest("late", ORG1);

    assertThat(network.awaitWholeChain(follower)).isLessThan(Duration.ofSeconds(20));
  }

  @Test
  void backfillTakesWhatAPeerHasAndResumesWhenASourceAppears() {
    SimulatedCommitter leader = leaderWithHistory(OLD_BLOCKS, 10);
    restart(leader);
    network.serve(leader, number -> network.chain.block(number).filter(_ -> number >= 100));
    SimulatedCommitter late = network.startAtLatest("late", ORG1);

    network.simulation.run(Duration.ofMinutes(10));
    assertThat(late.disk().first()).isEqualTo(100);
    network.serve(leader, network.chain::block);

    assertThat(network.awaitWholeChain(late)).isLessThan(Duration.ofSeconds(65));
  }

  @Test
  void alteredBlockIsNotStored() {
    assertNotStored(block -> {
      byte[] altered = block.toArray();
      altered[altered.length - 1]++;
      return Bytes.wrap(altered);
    });
  }

  @Test
  void signedBlockFromAnotherChainIsNotStored() {
    assertNotStored(_ ->
        network
            .simulation
            .authority()
            .newBlock(network.chain.channel(), 100, Bytes.utf8("x"), Bytes.utf8("fork")));
  }

  /** Starts a late node, and lets it backfill from a peer that forges some of the blocks. */
  private SimulatedCommitter backfillFromALiar(
      LongPredicate isForged, UnaryOperator<Bytes> forgery) {
    SimulatedCommitter liar = leaderWithHistory(OLD_BLOCKS, 10);
    restart(liar);
    network.serve(
        liar,
        number ->
            network.chain.block(number).map(isForged.test(number) ? forgery : block -> block));
    SimulatedCommitter late = network.startAtLatest("late", ORG1);
    network.simulation.run(Duration.ofMinutes(2));
    return late;
  }

  private void assertNotStored(UnaryOperator<Bytes> forgery) {
    SimulatedCommitter late = backfillFromALiar(number -> number == 100, forgery);
    assertThat(late.disk().first()).isEqualTo(101);

    network.startAtLatest("leader2", ORG2);
    network.awaitWholeChain(late);
  }

  @Test
  void backfillResumesAfterCrashes() {
    leaderWithHistory(OLD_BLOCKS, 10);
    SimulatedCommitter late = network.startAtLatest("late", ORG1);

    for (long below : new long[] {290, 200, 120}) {
      network.await(() -> late.disk().first() < below);
      restart(late);
    }

    network.awaitWholeChain(late);
    assertThat(late.counts()).containsKey(CommitEvent.BACKFILL_LOST);
    assertThat(late.counts().get(CommitEvent.BACKFILLED)).isLessThan(OLD_BLOCKS + 30L);
  }

  @Test
  void backfillResumesWhenTheDiskHasSpaceAgain() {
    leaderWithHistory(OLD_BLOCKS, 10);
    SimulatedCommitter late = network.startAtLatest("late", ORG1);
    Runnable free = late.disk().fill(Failure.APPEND, 1_000, () -> {});

    network.order(3, 10);
    network.awaitHeight(late);
    network.simulation.run(Duration.ofMinutes(2));
    assertThat(late.disk().first()).isEqualTo(OLD_BLOCKS + 2);
    free.run();

    network.awaitWholeChain(late);
  }

  /** On this uplink, one old block takes about a second, and all of them take a minute. */
  @Test
  void newBlocksWaitForAtMostOneLargeOldBlock() {
    SimulatedCommitter leader = leaderWithHistory(60, MEGABYTE);
    network.simulation.limitUplink(leader.node(), MEGABYTE);
    SimulatedCommitter late = network.startAtLatest("late", ORG1);
    network.await(() -> late.disk().first() < 58);

    for (int i = 0; i < 10; i++) {
      network.order(1, 10);
      assertThat(network.awaitHeight(late)).isLessThan(Duration.ofMillis(1_300));
      network.simulation.run(Duration.ofMillis(700));
    }

    assertThat(late.disk().first()).isPositive();
    assertThat(network.awaitWholeChain(late)).isLessThan(Duration.ofSeconds(60));
  }

  @Test
  void blockWithADamagedSignatureIsNeverServedAndIsFetchedAgain() {
    SimulatedCommitter late =
        backfillFromALiar(
            number -> number % 100 == 50, block -> KeylessBlock.withMetadata(block, "damaged"));

    BlockReader served = late.node().ledgerOf(network.chain.channel());
    assertThat(late.disk().first()).isZero();
    assertThat(served.read(251)).isEqualTo(network.chain.block(251));
    assertThat(served.read(250)).isEmpty();
    assertThat(late.channel().orElseThrow().backfill().remaining()).isEqualTo(251);

    restart(late);
    network.startAtLatest("leader2", ORG2);
    network.awaitWholeChain(late);
  }
}
