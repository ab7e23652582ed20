// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Cuts some nodes off from one live member, whose heartbeats then reach them only through others.
 * Each of those nodes finds the member unreachable once, and then has to list it again for good.
 */
final class CutLinkSweepTest {

  /** With an even seed, a cut link drops packets silently. Otherwise, it refuses connections. */
  record Cell(int size, int cutLinks, int lossPercent, long seed) {}

  static List<Cell> samples() {
    return List.of(new Cell(6, 2, 0, 1), new Cell(6, 1, 10, 1));
  }

  static List<Cell> grid() {
    List<Cell> cells = new ArrayList<>();
    for (int size : new int[] {6, 16, 40}) {
      for (int cutLinks : new int[] {1, size / 3}) {
        for (int loss : new int[] {0, 10, 30}) {
          for (long seed = 1; seed <= 120 / size; seed++) {
            cells.add(new Cell(size, cutLinks, loss, seed));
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

  @Test
  void memberTypicallyReturnsWithinAboutOneHeartbeatInterval() {
    List<Duration> absences = new Run(new Cell(6, 3, 0, 1)).absences.stream().sorted().toList();

    assertThat(absences.get(absences.size() / 2)).isLessThan(Duration.ofSeconds(7));
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({"6, 13", "16, 30", "40, 40"})
  void memberThatOnlyOnePeerCanReachReturnsLater(int size, int seconds) {
    for (long seed = 1; seed <= 120 / size; seed++) {
      assertThat(new Run(new Cell(size, size - 2, 0, seed)).absences)
          .isNotEmpty()
          .allSatisfy(absence -> assertThat(absence).isLessThan(Duration.ofSeconds(seconds)));
    }
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("grid")
  void everyCellKeepsTheBounds(Cell cell) {
    assertBounds(cell);
  }

  private static void assertBounds(Cell cell) {
    List<Duration> absences = new Run(cell).absences;

    // Both ends of each cut link notice it. Heavy loss breaks a few other handshakes too.
    int noise = cell.size() * cell.lossPercent() / 200;
    assertThat(absences).as("false deaths").hasSizeBetween(1, 2 * cell.cutLinks() + noise);
    // The next heartbeat may be ignored, and the one after it may have to be fetched, or be lost.
    Duration bound = Duration.ofMillis(12_500 + 250L * cell.lossPercent());
    assertThat(absences).allSatisfy(absence -> assertThat(absence).isLessThan(bound));
  }

  private static final class Run implements SimulationListener {
    private record Absence(SimulatedNode observer, PkiId member) {}

    private final Simulation simulation;
    private final Map<Absence, Duration> since = new HashMap<>();

    /** How long each false death lasted. */
    private final List<Duration> absences = new ArrayList<>();

    Run(Cell cell) {
      StaggeredNetwork network = new StaggeredNetwork(cell.seed());
      simulation = network.simulation;
      network.growTo(cell.size());
      network.runUpTo(5_000);
      simulation.listen(this);

      Probability lost = new Probability(simulation.randomness("loss"), 10 * cell.lossPercent());
      simulation.network().imposeEverywhere(() -> new Loss(lost), () -> {});
      for (SimulatedNode node : network.nodes.subList(0, cell.cutLinks())) {
        String member = network.nodes.getLast().name();
        if (cell.seed() % 2 == 0) {
          network.dropPackets(node.name(), member);
        } else {
          simulation.network().separate(node.name(), member);
        }
      }
      simulation.run(Duration.ofMinutes(1));
      network.timeUntil(since::isEmpty);
      assertThat(since).as("members that never returned").isEmpty();
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (event instanceof GossipEvent.MemberDead dead) {
        since.put(new Absence(node, dead.peer()), simulation.elapsed());
      } else if (event instanceof GossipEvent.MemberAlive alive) {
        Duration died = since.remove(new Absence(node, alive.peer()));
        absences.add(simulation.elapsed().minus(Objects.requireNonNull(died)));
      }
    }
  }
}
