// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.testkit.commit.PartitionRun.Cell;
import dev.hearsay.testkit.commit.PartitionRun.Fault;
import dev.hearsay.testkit.commit.PartitionRun.Result;
import dev.hearsay.testkit.commit.PartitionRun.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks how soon a network merges after a partition, and that it keeps its leaders. */
final class PartitionSweepTest {
  private static final int[] SECONDS = {1, 2, 3, 5, 8, 12, 20, 30, 40};

  /** In a longer partition, an election can end before the leader's next declaration arrives. */
  private static final int MAX_SECONDS_WITH_ONE_LEADER = 3;

  static List<Cell> samples() {
    return List.of(
        new Cell(6, 1, Shape.THIRD, Fault.RESET, 1, 1),
        new Cell(6, 3, Shape.HALVES, Fault.DROP, 30, 1));
  }

  static List<Cell> grid() {
    List<Cell> cells = new ArrayList<>();
    for (int size : new int[] {6, 12}) {
      for (int orgs : new int[] {1, 3}) {
        for (Shape shape : Shape.values()) {
          for (int seconds : SECONDS) {
            cells.add(new Cell(size, orgs, shape, Fault.RESET, seconds, 1));
            cells.add(new Cell(size, orgs, shape, Fault.DROP, seconds, 1));
          }
        }
      }
    }
    // More members are dead than a node probes at once.
    cells.add(new Cell(42, 1, Shape.HALVES, Fault.RESET, 3, 1));
    cells.add(new Cell(42, 3, Shape.THIRD, Fault.RESET, 12, 1));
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

  private static void assertBounds(Cell cell) {
    Result result = PartitionRun.of(cell);

    assertThat(result.contact()).as("first contact").isLessThan(Duration.ofSeconds(4));
    // After dropped packets, a member's timeout can still expire before its next heartbeat.
    assertThat(result.merge())
        .as("merge")
        .isLessThan(Duration.ofSeconds(cell.fault() == Fault.RESET ? 4 : 6));
    assertThat(result.leaders()).as("leaders at the end").isEqualTo(cell.orgs());
    if (cell.seconds() <= MAX_SECONDS_WITH_ONE_LEADER) {
      assertThat(result.extraLeaders()).as("extra leaders").isZero();
    }
  }
}
