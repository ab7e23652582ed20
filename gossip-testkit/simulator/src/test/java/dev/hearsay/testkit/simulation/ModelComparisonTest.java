// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.discovery.DiscoverySettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockPushed;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.event.GossipEvent.MemberDead;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.theory.DeathDetection;
import dev.hearsay.testkit.theory.InfectAndDie;
import dev.hearsay.testkit.theory.PullRepair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulated nodes behave as mathematical models of gossip predict. */
@Tag("nightly")
class ModelComparisonTest {

  private static final NodeSettings FABRIC =
      Networks.pushing(PushSettings.defaults().withStrategy("fabric-push"));
  private static final Duration FORMATION = Duration.ofSeconds(20);
  private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(200);
  private static final int BLOCKS = 30;

  /** Four standard deviations of the mean over all blocks. */
  private static final double TOLERANCE = 4 / Math.sqrt(BLOCKS);

  @Test
  void reachOfPushAndLatencyOfPullMatchTheModels() {
    InfectAndDie push = InfectAndDie.of(100, 3);
    Simulation simulation = Networks.empty(SimulationSettings.of(3).withNode(FABRIC));
    DeliveryRoutes routes = new DeliveryRoutes(simulation);

    publishAmong(100, simulation, routes);

    double deviation = push.reached().deviation();
    assertThat(1 + routes.pushed / (double) BLOCKS)
        .isCloseTo(push.coverage(), within(TOLERANCE * deviation));
    assertThat(routes.copies / (double) BLOCKS)
        .isCloseTo(push.copies(), within(TOLERANCE * deviation * push.fanOut()));
    assertThat(routes.pushed + routes.pulled).isGreaterThan(BLOCKS * 98);
    assertThat(routes.repairs).hasSizeGreaterThan(BLOCKS);
    Duration timeout = BlockSettings.defaults().gapTimeout();
    Duration repair = new PullRepair(Duration.ofMillis(3)).onEvidence(timeout);
    assertThat(routes.meanRepair()).isCloseTo(repair, repair.dividedBy(4));
  }

  /** The first of {@code count} nodes publishes block after block. */
  private static void publishAmong(int count, Simulation simulation, SimulationListener observer) {
    List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, count);
    SimulatedChannel channel = SimulatedChannel.join(simulation, nodes);
    simulation.run(FORMATION);
    assertThat(channel.isFormed()).isTrue();
    simulation.listen(observer);

    for (long number = 1; number <= BLOCKS + 1; number++) {
      channel.publish(nodes.getFirst(), number);
      simulation.run(BETWEEN_BLOCKS);
    }
  }

  /**
   * Counts pushed and pulled blocks, except the last one, which only shows that others are missing.
   * A node notices a missing block when a later one arrives, unless a periodic pull is faster.
   */
  private static final class DeliveryRoutes implements SimulationListener {
    private final Simulation simulation;
    private final Map<String, Duration> missedSince = new HashMap<>();
    private final Map<String, Long> newest = new HashMap<>();
    private final List<Duration> repairs = new ArrayList<>();
    private int pushed;
    private int pulled;
    private int copies;

    DeliveryRoutes(Simulation simulation) {
      this.simulation = simulation;
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      switch (event) {
        case BlockPushed block when block.number() <= BLOCKS -> copies += block.copies();
        case BlockDelivered block when block.route() == BlockRoute.PUSHED -> {
          pushed += block.number() <= BLOCKS ? 1 : 0;
          newest.put(node.name(), block.number());
          missedSince.put(node.name(), simulation.elapsed());
        }
        case BlockDelivered block when block.route() == BlockRoute.PULLED -> {
          pulled += block.number() <= BLOCKS ? 1 : 0;
          if (newest.getOrDefault(node.name(), 0L) > block.number()) {
            repairs.add(simulation.elapsed().minus(missedSince.get(node.name())));
          }
        }
        default -> {}
      }
    }

    Duration meanRepair() {
      return repairs.stream().reduce(Duration.ZERO, Duration::plus).dividedBy(repairs.size());
    }
  }

  /**
   * In the model all nodes of a round push at the same time, so all latencies are equal here. It
   * counts whole rounds, and so may differ by one.
   */
  @Test
  void roundsOfAPushMatchTheModel() {
    Duration latency = Duration.ofMillis(3);
    SimulationSettings even = new SimulationSettings(4, latency, latency, Duration.ZERO, FABRIC);
    Rounds rounds = new Rounds();

    publishAmong(50, Networks.empty(even), rounds);

    assertThat(rounds.mean()).isCloseTo(InfectAndDie.of(50, 3).rounds(), within(1.0));
  }

  /** The round in which each node got a block: one after the round of the node that pushed it. */
  private static final class Rounds implements SimulationListener {
    private final Map<Long, Map<PkiId, Integer>> blocks = new HashMap<>();

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (event instanceof BlockDelivered block && block.route() != BlockRoute.PULLED) {
        Map<PkiId, Integer> rounds = blocks.computeIfAbsent(block.number(), _ -> new HashMap<>());
        rounds.put(node.pkiId(), rounds.getOrDefault(block.from(), -1) + 1);
      }
    }

    /** The average number of rounds of a block. */
    double mean() {
      return blocks.values().stream()
          .mapToInt(rounds -> Collections.max(rounds.values()))
          .average()
          .orElseThrow();
    }
  }

  @Test
  void timeUntilASilentMemberIsDeclaredDeadMatchesTheModel() {
    DeathDetection detection = DeathDetection.by(DiscoverySettings.defaults());
    Simulation simulation = Networks.empty(5);
    List<SimulatedNode> nodes = Networks.organization(simulation, ORG1, 12);
    simulation.run(FORMATION);
    DeathTimes deathTimes = new DeathTimes(simulation);
    simulation.listen(deathTimes);

    for (SimulatedNode node : nodes.subList(8, 12)) {
      node.pause();
      deathTimes.silentSince.put(node.pkiId(), simulation.elapsed());
      simulation.run(Duration.ofMillis(3_700));
    }
    simulation.run(detection.latest());

    Duration latency = Duration.ofMillis(100);
    assertThat(deathTimes.detections).hasSize(4 * 8);
    assertThat(deathTimes.detections)
        .allMatch(time -> time.compareTo(detection.earliest()) >= 0)
        .allMatch(time -> time.compareTo(detection.latest().plus(latency)) <= 0);
  }

  /** Measures the time until each silent member is declared dead. */
  private static final class DeathTimes implements SimulationListener {
    private final Simulation simulation;
    private final Map<PkiId, Duration> silentSince = new HashMap<>();
    private final List<Duration> detections = new ArrayList<>();

    DeathTimes(Simulation simulation) {
      this.simulation = simulation;
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (event instanceof MemberDead dead && dead.cause() == DeathCause.SILENT) {
        detections.add(simulation.elapsed().minus(silentSince.get(dead.peer())));
      }
    }
  }
}
