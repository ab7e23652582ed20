// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random groups that have no channels, so that only their shared name can hold them together. */
@Tag("slow")
class SeedNamesTest {

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 6);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void addedNodesJoinWhicheverNodesHang(long seed) {
    Group group = new Group(seed);
    for (SimulatedNode hung : group.some()) {
      var _ = hung.pause();
      group.nodes.remove(hung);
    }

    group.scaleUp();

    group.assertConverges();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void sidesThatHaveForgottenEachOtherAndMovedMerge(long seed) {
    Group group = new Group(seed);
    List<SimulatedNode> side = group.some();
    for (SimulatedNode other : group.nodes) {
      if (!side.contains(other)) {
        side.forEach(node -> group.simulation.network().separate(node.name(), other.name()));
      }
    }
    group.some().forEach(group::restart);
    group.simulation.run(Duration.ofMinutes(20));

    group.simulation.network().rejoinAll();

    group.assertConverges();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void removedMemberIsForgottenWithinTenMinutesDespiteRollingRestarts(long seed) {
    Group group = new Group(seed);
    SimulatedNode removed = group.nodes.removeLast();
    removed.kill();

    for (int turn = 1; turn <= 10; turn++) {
      group.simulation.run(Duration.ofMinutes(2));
      if (turn >= 5) {
        assertThat(group.nodes)
            .flatMap(node -> node.view().dead())
            .noneMatch(member -> member.pkiId().equals(removed.pkiId()));
      }
      group.restart(group.nodes.get(turn % group.nodes.size()));
    }

    group.assertConverges();
  }

  private static final class Group {
    final Simulation simulation;
    final List<SimulatedNode> nodes = new ArrayList<>();
    private final SeedNames names;
    private final Randomness randomness;

    Group(long seed) {
      simulation = Networks.empty(seed);
      simulation.keepNoHistory();
      names = new SeedNames(simulation);
      randomness = simulation.randomness("test");
      scaleUp();
      scaleUp();
      assertConverges();
    }

    void scaleUp() {
      for (int left = 2 + randomness.nextInt(2); left > 0; left--) {
        nodes.add(simulation.add("peer" + simulation.nodes().size(), Networks.ORG1));
        names.start(nodes.getLast());
      }
      simulation.run(SeedNames.SCALE_UP_DELAY);
    }

    void restart(SimulatedNode node) {
      node.kill();
      names.start(node);
    }

    List<SimulatedNode> some() {
      return randomness.choose(nodes, 1 + randomness.nextInt(nodes.size() - 1), node -> true);
    }

    void assertConverges() {
      simulation.run(Duration.ofSeconds(40));
      for (SimulatedNode node : nodes) {
        assertThat(Networks.alive(node))
            .as(node.name())
            .containsAll(
                nodes.stream()
                    .filter(other -> !other.equals(node))
                    .map(SimulatedNode::pkiId)
                    .toList());
      }
    }
  }
}
