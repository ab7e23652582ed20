// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of one standby. All times are in milliseconds. */
final class StandbyTest {

  private static final int TURN = 2_300;
  private static final int GRACE = 300;
  private static final int LAG_TIMEOUT = 30_000;
  private static final int SMALL = 100;
  private static final int LARGE = 1_000_000;

  private final StandbyFixture node = new StandbyFixture(/* expectsPushes= */ true);
  private final Standby standby = node.standby;

  // ---- Following

  @Test
  void silenceIsMeasuredFromTheLastBlock() {
    for (int i = 0; i < 10; i++) {
      node.pass(TURN - 100);
      assertThat(node.isWatching).isFalse();
      node.push(SMALL);
    }

    assertThat(node.untilWatching()).isEqualTo(TURN);
    assertThat(node.watchedNumber).isEqualTo(11);
    assertThat(node.wasToldThatBlockExists).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, false, 2",
    "5, 1, false, 6",
    "5, 2, false, 3",
    "5, 1, true, 3",
    "1, 2, false, 2"
  })
  void standbysTakeTurnsUnlessTheyAreBehind(int ahead, long advertised, boolean hasGap, int turns) {
    node.ahead = ahead;
    node.advertised = advertised;
    node.hasGap = hasGap;

    assertThat(node.untilWatching()).isEqualTo(turns * (long) TURN);
  }

  @Test
  void arrivingBlockPostponesTheWatch() {
    node.isArriving = true;
    node.pass(TURN + 10 * GRACE);
    node.isArriving = false;

    assertThat(node.untilWatching()).isEqualTo(GRACE);
  }

  @ParameterizedTest
  @CsvSource({"true, 0, true", "true, 100, false", "false, 0, false"})
  void pulledBlocksSufficeOnlyIfNoPushesAreDue(
      boolean expectsPushes, long advertised, boolean watches) {
    StandbyFixture follower = new StandbyFixture(expectsPushes);
    follower.advertised = advertised;
    for (int turn = 0; turn < 4; turn++) {
      follower.pass(TURN - 1);
      assertThat(follower.isWatching).isEqualTo(watches && turn == 3);
      follower.pull(SMALL);
    }
  }

  @Test
  void pushMakesUpForEarlierPulls() {
    for (int turn = 0; turn < 9; turn++) {
      node.pass(TURN - 1);
      assertThat(node.isWatching).isFalse();
      if (turn % 3 == 2) {
        node.push(SMALL);
      } else {
        node.pull(SMALL);
      }
    }
  }

  @Test
  void startingAgainDoesNotRestartTheSilence() {
    node.pass(2_000);
    standby.start(node.time.now());

    assertThat(node.untilWatching()).isEqualTo(TURN - 2_000);
  }

  // ---- Watching and expecting

  @Test
  void watchLastsUntilPeersSupplyABlock() {
    node.pass(100 * TURN + 100);
    assertThat(node.isWatching).isTrue();

    node.push(SMALL);

    assertThat(node.until(() -> !node.isWatching)).isLessThan(TURN);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, false, 300",
    "0, 1000, false, 1000",
    "0, 60000, false, 2300",
    "1, 0, false, 600",
    "1, 60000, false, 4600",
    "0, 1000, true, 30000",
    "0, 60000, true, 2300"
  })
  void leaderGetsMoreTimeForANewBlockAndAfterAnOutage(
      int ahead, long waited, boolean followsOutage, long grace) {
    node.ahead = ahead;
    node.answerAfter(waited, followsOutage);

    assertThat(node.untilFetching()).isEqualTo(grace);
    assertThat(node.isWatching).isFalse();
    assertThat(node.wasToldThatBlockExists).isTrue();
  }

  @Test
  void blockThatArrivesInTimeIsNotFetched() {
    node.answerAfter(0, /* followsOutage= */ false);
    node.isArriving = true;
    node.pass(10_000);
    node.push(SMALL);
    node.isArriving = false;

    assertThat(node.untilWatching()).isEqualTo(TURN);
    assertThat(node.isFetching).isFalse();
  }

  @Test
  void answersFromAnEarlierStateAreIgnored() {
    standby.exists(Duration.ZERO, /* followsOutage= */ false, node.time.now());
    node.answerAfter(0, /* followsOutage= */ false);
    standby.inspected(1, /* isArriving= */ false, node.time.now());

    assertThat(node.untilFetching()).isEqualTo(GRACE);
  }

  // ---- Standing in

  @Test
  void nodeStandsInOnlyOnceItHasSuppliedABlock() {
    node.fetchLateBlock();
    assertThat(node.isStandingIn).isFalse();

    assertThat(node.receive()).isZero();
    assertThat(node.isStandingIn).isTrue();
  }

  @Test
  void fetchedBlockIsDiscardedIfItIsArrivingByGossip() {
    node.fetchLateBlock();
    node.isArriving = true;
    node.receive();

    assertThat(node.isFetching).isFalse();
    assertThat(node.height).isEqualTo(1);
    assertThat(node.wasToldThatBlockExists).isFalse();
  }

  @Test
  void standInHoldsBackABlockAtGrowingIntervals() {
    node.standIn();
    List<Integer> probes = new ArrayList<>();
    for (int second = 1; second <= 120; second++) {
      node.pass(1_000);
      long held = node.receive();
      if (held > 0) {
        assertThat(held).isEqualTo(500);
        probes.add(second);
      }
    }

    assertThat(probes).containsExactly(5, 15, 35, 75, 115);
  }

  @Test
  void pushRelievesAStandInAtItsNextBlock() {
    node.standIn();
    node.push(SMALL);

    assertThat(node.receive()).isZero();
    assertThat(node.isStandingIn).isFalse();
    assertThat(node.untilWatching()).isEqualTo(TURN);
  }

  @Test
  void pushRelievesAStandInOnlyOnceItsGapIsFilled() {
    node.standIn();
    node.hasGap = true;
    node.push(SMALL);
    node.pass(TURN);
    assertThat(node.isStandingIn).isTrue();

    node.receive();
    node.hasGap = false;

    assertThat(node.until(() -> !node.isStandingIn)).isEqualTo(TURN);
  }

  @Test
  void failedFetchStartsOver() {
    node.standIn();
    standby.restart(node.time.now());

    assertThat(node.isFetching).isFalse();
    assertThat(node.untilWatching()).isEqualTo(TURN);
  }

  @Test
  void stoppedStandbyDoesNothingUntilItIsStarted() {
    node.standIn();
    standby.stop();
    standby.restart(node.time.now());
    standby.leaderDied(node.time.now());
    node.pass(60_000);
    assertThat(List.of(node.isWatching, node.isFetching, node.isStandingIn)).containsOnly(false);

    standby.start(node.time.now());
    assertThat(node.untilWatching()).isEqualTo(TURN);
  }

  // ---- Nothing to fetch

  @Test
  void idleStandInWatchesTheOrderersAgainWhateverItsTurn() {
    node.ahead = 4;
    node.standIn();
    node.pass(1_000);
    node.receive();

    assertThat(node.untilWatching()).isEqualTo(2 * TURN);
    assertThat(node.watchedNumber).isEqualTo(3);
    assertThat(node.isStandingIn).isFalse();
  }

  @Test
  void ordererThatSendsNothingIsLeftAfterAGrowingTimeout() {
    for (long turns : List.of(2, 4, 8, 16, 16)) {
      node.fetchLateBlock();

      assertThat(node.untilWatching()).isEqualTo(turns * TURN);
    }

    node.standIn();
    assertThat(node.untilWatching()).isEqualTo(2 * TURN);
    node.fetchLateBlock();
    assertThat(node.untilWatching()).isEqualTo(2 * TURN);
  }

  @Test
  void standInThatIsDownloadingOrPublishingIsNotIdle() {
    node.standIn();
    for (int i = 0; i < 10; i++) {
      downloadSlowly();
    }
    node.isPublishing = true;
    node.pass(60_000);

    assertThat(node.isStandingIn).isTrue();
  }

  @Test
  void leaderThatMissedTheLastBlockGetsLittleTimeForTheNext() {
    node.standIn();
    node.answerAfter(10_000, /* followsOutage= */ true);
    assertThat(node.untilFetching()).isEqualTo(GRACE);

    downloadSlowly();
    assertThat(node.isFetching).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3 * TURN})
  void leaderThatHasRecoveredGetsTheUsualTime(int idle) {
    node.standIn();
    node.pass(idle);
    node.push(SMALL);
    node.pass(TURN);

    node.answerAfter(10_000, /* followsOutage= */ false);
    assertThat(node.untilFetching()).isEqualTo(TURN);
  }

  @Test
  void stoppedStandbyForgetsThatTheLeaderFailed() {
    node.standIn();
    standby.stop();
    standby.start(node.time.now());

    node.answerAfter(10_000, /* followsOutage= */ false);
    assertThat(node.untilFetching()).isEqualTo(TURN);
  }

  // ---- A dead leader

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void onlyTheFirstStandbyReactsToTheLeadersDeath(int ahead, boolean fetches) {
    node.ahead = ahead;
    standby.leaderDied(node.time.now());

    assertThat(node.isFetching).isEqualTo(fetches);
  }

  @Test
  void lastBlocksOfADeadLeaderDoNotRelieveItsStandIn() {
    standby.leaderDied(node.time.now());
    node.push(SMALL);
    node.receive();
    node.pass(TURN);
    node.receive();
    assertThat(node.isStandingIn).isTrue();

    node.push(SMALL);
    node.receive();
    assertThat(node.isStandingIn).isFalse();
  }

  @Test
  void slowLinkIsNotLeftToADeadLeader() {
    standby.leaderDied(node.time.now());
    downloadSlowly();

    assertThat(node.isFetching).isTrue();
  }

  // ---- Slow links

  private void downloadSlowly() {
    standby.receiving(LARGE / 2, node.time.now());
    node.pass(500);
    standby.receiving(LARGE / 2, node.time.now());
    node.pass(500);
  }

  private void giveUpSlowDownload() {
    node.fetchLateBlock();
    downloadSlowly();
    assertThat(node.isFetching).isFalse();
  }

  @Test
  void slowLinkIsLeftToTheLeaderOnlyOnce() {
    giveUpSlowDownload();
    assertThat(node.untilWatching()).isEqualTo(LAG_TIMEOUT);

    node.answerAfter(TURN, /* followsOutage= */ false);
    node.untilFetching();
    downloadSlowly();
    assertThat(node.isFetching).isTrue();
  }

  @Test
  void slowBlockIsForgottenAfterAnIdlePeriod() {
    giveUpSlowDownload();

    node.answerAfter(TURN + 1, /* followsOutage= */ false);
    node.untilFetching();
    downloadSlowly();
    assertThat(node.isFetching).isFalse();
  }

  @Test
  void completedDownloadIsNotSlow() {
    node.fetchLateBlock();
    standby.receiving(LARGE, node.time.now());
    standby.received(node.time.now());
    node.pass(1_000);

    assertThat(node.isFetching).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000000, 30000", "1, 999999, 2300", "2, 1000000, 30000", "3, 1000000, 2300"})
  void blocksThatAreSmallerOrMoreFrequentAreNotSlow(int blocks, int bytes, long patience) {
    node.pass(TURN);
    node.push(SMALL);
    node.pass(TURN);
    giveUpSlowDownload();
    node.pass(1_000); // Two turns after the previous block.
    for (int i = 0; i < blocks; i++) {
      node.push(bytes);
    }

    assertThat(node.untilWatching()).isEqualTo(patience);
  }
}
