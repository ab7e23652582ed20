// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 2. */
@ExtendWith(EndlessLoops.class)
class FailureDetectorTest {
  private static final int NODES = 8;
  private static final int FIRST_SEED = 16;
  private static final int LAST_SEED = 20;
  private static final int LOST_PER_MILLE = 300;
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** Part 1. */
  @Test
  void hang() {
    Duration timeout = checkedTimeout();
    Duration slowest = Duration.ZERO;
    for (long seed = FIRST_SEED; seed <= LAST_SEED; seed++) {
      Duration detection = detection(seed, timeout);
      System.out.printf(
          Locale.ROOT, "seed %2d: detected after %.1f s%n", seed, detection.toMillis() / 1_000.0);
      slowest = slowest.compareTo(detection) > 0 ? slowest : detection;
    }

    assertThat(slowest)
        .withFailMessage(
            "the slowest detection took %s ms, but the rules allow a much faster one",
            slowest.toMillis())
        .isLessThanOrEqualTo(Duration.ofSeconds(9));
  }

  /** Part 2. */
  @Test
  void loss() {
    Duration timeout = checkedTimeout();
    assertThat(timeout)
        .withFailMessage("the timeout must be a whole number of seconds")
        .isEqualTo(Duration.ofSeconds(timeout.toSeconds()));
    long deaths = 0;
    for (long seed = FIRST_SEED; seed <= LAST_SEED; seed++) {
      deaths += wrongDeaths(seed, timeout);
    }
    assertThat(deaths).withFailMessage("%s false positives in total", deaths).isZero();

    long deathsWithLess = 0;
    for (long seed = FIRST_SEED; seed <= LAST_SEED && deathsWithLess == 0; seed++) {
      deathsWithLess = wrongDeaths(seed, timeout.minus(SECOND));
    }
    assertThat(deathsWithLess)
        .withFailMessage(
            "your timeout is not the shortest: %s s has no false positives either",
            timeout.toSeconds() - 1)
        .isPositive();
  }

  private static Duration checkedTimeout() {
    Duration timeout = FailureDetector.timeout();
    assertThat(FailureDetector.interval())
        .withFailMessage("a node may send at most one heartbeat every 2 s")
        .isGreaterThanOrEqualTo(Duration.ofSeconds(2))
        .withFailMessage("the timeout must be at least 1 s longer than the interval")
        .isLessThanOrEqualTo(timeout.minus(SECOND));
    return timeout;
  }

  /** Returns how long it takes for all other nodes to detect a hung node. */
  private static Duration detection(long seed, Duration timeout) {
    Simulation simulation = CourseNetwork.of(NODES, seed, settings(timeout));
    simulation.run(Duration.ofSeconds(20));
    SimulatedNode hanging = simulation.node("peer5");
    List<SimulatedNode> others =
        simulation.nodes().stream().filter(node -> !node.equals(hanging)).toList();

    hanging.pause();

    return simulation
        .runUntil(
            () -> others.stream().allMatch(node -> sees(node, hanging)), timeout.multipliedBy(3))
        .orElseThrow(() -> new AssertionError("not all nodes detected the hung node"));
  }

  private static boolean sees(SimulatedNode node, SimulatedNode dead) {
    return node.view().dead().stream().anyMatch(member -> member.pkiId().equals(dead.pkiId()));
  }

  /** Counts how often a live node is declared dead within 5 minutes. */
  private static long wrongDeaths(long seed, Duration timeout) {
    Simulation simulation = CourseNetwork.of(NODES, seed, settings(timeout));
    Probability probability = new Probability(simulation.randomness("loss"), LOST_PER_MILLE);
    simulation.network().imposeEverywhere(() -> new Loss(probability), () -> {});

    simulation.run(Duration.ofMinutes(5));

    long deaths =
        simulation.nodes().stream()
            .flatMap(node -> node.events().stream())
            .filter(MemberDead.class::isInstance)
            .count();
    System.out.printf(
        "timeout %s s, seed %2s: %s false positives%n", timeout.toSeconds(), seed, deaths);
    return deaths;
  }

  private static NodeSettings settings(Duration timeout) {
    NodeSettings node = NodeSettings.defaults();
    DiscoverySettings discovery =
        node.discovery()
            .with(changed -> {
              changed.aliveTimeInterval = FailureDetector.interval();
              changed.aliveExpirationTimeout = timeout;
            });
    return node.with(discovery);
  }
}
