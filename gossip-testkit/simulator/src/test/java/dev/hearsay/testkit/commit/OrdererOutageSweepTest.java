// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.commit.OutageRun.Cell;
import dev.hearsay.testkit.commit.OutageRun.Result;
import dev.hearsay.testkit.commit.OutageRun.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the bounds on a leader's recovery across the whole range of outages and blocks. */
final class OrdererOutageSweepTest {
  private static final int[] OUTAGE_SECONDS = {1, 2, 3, 5, 8, 10, 14, 20, 30, 40, 60, 78, 120};
  private static final int[] BLOCK_MILLIS = {50, 1_000, 4_000, 10_000, 30_000};

  /** More outages than any block needs, if it gains a few seconds between two of them. */
  private static final int ENDLESS = 20;

  private static Cell once(Start start, int outageSeconds, int blockMillis, int orderers) {
    return new Cell(
        start,
        Duration.ofSeconds(outageSeconds),
        Duration.ofMillis(blockMillis),
        orderers,
        1,
        Duration.ZERO);
  }

  private static Cell repeated(Cell cell, int outages, Duration gap) {
    return new Cell(cell.start(), cell.outage(), cell.blockTime(), cell.orderers(), outages, gap);
  }

  /** Each gap is long enough for TCP to retransmit, so the block has to arrive in one of them. */
  private static Cell endless(Cell cell) {
    return repeated(cell, ENDLESS, cell.outage().plusSeconds(3));
  }

  static List<Cell> samples() {
    return List.of(
        once(Start.BEFORE_ANY_ANSWER, 40, 10_000, 3),
        once(Start.BEFORE_THE_HEIGHT, 40, 1_000, 1),
        once(Start.IDLE, 120, 50, 2),
        once(Start.LATE_IN_A_NEW_BLOCK, 40, 1_000, 1),
        once(Start.LATE_IN_AN_OLD_BLOCK, 40, 30_000, 1),
        repeated(once(Start.EARLY_IN_A_NEW_BLOCK, 40, 10_000, 1), ENDLESS, Duration.ofSeconds(12)),
        endless(once(Start.EARLY_IN_A_NEW_BLOCK, 10, 30_000, 1)));
  }

  static List<Cell> grid() {
    List<Cell> cells = new ArrayList<>();
    for (Start start : Start.values()) {
      for (int outage : OUTAGE_SECONDS) {
        for (int block : BLOCK_MILLIS) {
          for (int orderers = 1; orderers <= 3; orderers++) {
            Cell cell = once(start, outage, block, orderers);
            cells.addAll(List.of(cell, repeated(cell, 3, Duration.ofSeconds(6)), endless(cell)));
          }
        }
      }
    }
    return cells;
  }

  @ParameterizedTest
  @MethodSource("samples")
  void sampleKeepsTheBounds(Cell cell) {
    assertBounds(cell);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("grid")
  void everyCellKeepsTheBounds(Cell cell) {
    assertBounds(cell);
  }

  @Test
  void leaderThatCannotReachAnOrdererSaysWhichAndWhy() {
    CommittingNetwork network = new CommittingNetwork(false);
    SimulatedCommitter leader = network.startAtGenesis("leader1", CommittingNetwork.ORG1);
    var _ = leader.orderers().losePackets();

    network.simulation.run(Duration.ofSeconds(30));

    assertThat(leader.readinessProblems())
        .filteredOn(problem -> problem.contains("asking"))
        .singleElement()
        .asString()
        .matches(".* is asking an orderer for its height \\(\\S+:\\d+: UNREACHABLE\\)");
  }

  private static void assertBounds(Cell cell) {
    Result result = OutageRun.of(cell);

    assertThat(result.recovery().minus(result.retryPause()))
        .as("recovery")
        .isLessThanOrEqualTo(cell.blockTime().multipliedBy(2).plusSeconds(10));
    assertThat(result.retryPause()).as("retry pause").isLessThanOrEqualTo(Duration.ofSeconds(30));
    assertThat(result.outages()).as("outages until the block arrived").isLessThan(ENDLESS);
    assertThat(result.wasReadyEarly()).as("ready before catching up").isFalse();
    assertThat(result.untilReady())
        .as("time until ready")
        .isLessThanOrEqualTo(cell.blockTime().plusSeconds(15));
    if (cell.orderers() == 1) {
      assertThat(result.suspicions()).as("reports of withheld blocks").isZero();
    }
  }
}
