// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.testkit.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An organization without a source falls 15 s behind on a link that is at most half full. The
 * backlog must drain, and waiting must not multiply the copies.
 */
@Tag("slow")
final class SlowLinkBetweenOrganizationsSweepTest {

  private static final Duration SETBACK = Duration.ofSeconds(15);
  private static final int BYTES_PER_MEGABIT = 125_000;

  enum Cause {
    LARGE_BLOCK,
    OUTAGE
  }

  /** The channel's blocks fill the given percentage of each supplier's uplink. */
  record Cell(int suppliers, int readers, int megabits, int blockBytes, int percent, Cause cause) {

    Duration interval() {
      return Duration.ofMillis(100_000L * blockBytes / percent / megabits / BYTES_PER_MEGABIT);
    }

    int blocksIn(Duration time) {
      return (int) time.dividedBy(interval()) + 1;
    }
  }

  static List<Cell> samples() {
    return List.of(
        new Cell(1, 6, 4, 100_000, 20, Cause.LARGE_BLOCK),
        new Cell(2, 4, 2, 100_000, 50, Cause.OUTAGE),
        new Cell(1, 3, 1, 20_000, 50, Cause.LARGE_BLOCK));
  }

  static List<Cell> grid() {
    List<Cell> cells = new ArrayList<>();
    for (int readers : List.of(2, 6, 12)) {
      for (int megabits : List.of(1, 4, 16)) {
        for (int blockBytes : List.of(40_000, 200_000, 1_000_000)) {
          for (Cause cause : Cause.values()) {
            cells.add(new Cell(1, readers, megabits, blockBytes, 20, cause));
            cells.add(new Cell(2, readers, megabits, blockBytes, 50, cause));
          }
        }
      }
    }
    return cells;
  }

  @ParameterizedTest
  @MethodSource("samples")
  void sampleDrainsItsBacklog(Cell cell) {
    assertDrains(cell);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("grid")
  void everyCellDrainsItsBacklog(Cell cell) {
    assertDrains(cell);
  }

  private static void assertDrains(Cell cell) {
    long seed = cell.toString().hashCode();
    var network =
        new SuppliersAndReaders(seed, cell.suppliers(), cell.readers(), NodeSettings.defaults());
    int uplink = cell.megabits() * BYTES_PER_MEGABIT;
    network.suppliers.forEach(supplier -> network.simulation.limitUplink(supplier, uplink));
    append(network, cell, SETBACK);

    int first = network.height();
    switch (cell.cause()) {
      case LARGE_BLOCK -> network.append(1, (int) SETBACK.toSeconds() * uplink, cell.interval());
      case OUTAGE -> appendDuringOutage(network, cell);
    }
    append(network, cell, SETBACK.multipliedBy(4));
    int drained = network.height();
    append(network, cell, SETBACK);
    network.finish();

    assertThat(network.crossingsFrom(first)).allMatch(copies -> copies <= 2);
    Duration transfer = Duration.ofMillis(1_000L * cell.blockBytes() / uplink);
    assertThat(network.medianDelayFrom(drained)).isLessThan(transfer.plusSeconds(5));
  }

  private static void append(SuppliersAndReaders network, Cell cell, Duration time) {
    network.append(cell.blocksIn(time), cell.blockBytes(), cell.interval());
  }

  private static void appendDuringOutage(SuppliersAndReaders network, Cell cell) {
    MemoryNetwork links = network.simulation.network();
    for (SimulatedNode supplier : network.suppliers) {
      network.readers.forEach(reader -> links.separate(supplier.name(), reader.name()));
    }
    append(network, cell, SETBACK);
    links.rejoinAll();
  }
}
