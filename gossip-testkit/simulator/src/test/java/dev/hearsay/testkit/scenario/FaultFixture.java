// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static dev.hearsay.testkit.simulation.Networks.alive;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.testkit.fault.Fault;
import dev.hearsay.testkit.fault.FaultInjector;
import dev.hearsay.testkit.fault.FaultKind;
import dev.hearsay.testkit.fault.FaultSchedule;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/**
 * Two organizations of four nodes with a channel, in which blocks are published during and after a
 * fault.
 */
public abstract class FaultFixture {
  /** The time for a network to recover. */
  private static final Duration RECOVERY = Duration.ofSeconds(90);

  private static final int SECONDS_PER_BLOCK = 4;

  protected final Simulation simulation = Networks.empty(7);
  private final ScenarioNodes starter = new ScenarioNodes(simulation);
  protected final List<SimulatedNode> nodes = starter.grow(4, 2);
  protected final SimulatedNode target = nodes.get(2);

  /** In the organization of the target, and not its publisher. */
  protected final SimulatedNode neighbor = nodes.get(1);

  /** In the other organization. */
  protected final SimulatedNode foreigner = nodes.getLast();

  private final ScenarioChannel channel =
      new ScenarioChannel(simulation, ChannelId.of("mychannel"), 1, nodes, 1, false);
  private final FaultInjector injector = new FaultInjector(simulation, this::start);

  @BeforeEach
  final void formNetwork() {
    simulation.listen(channel);
    nodes.forEach(this::start);
    simulation.run(Duration.ofSeconds(30));
    run(Duration.ofSeconds(10));
    assertConnected();
  }

  private void start(SimulatedNode node) {
    starter.start(node);
    channel.join(node);
  }

  /** Injects a fault into the target now, at full strength. */
  protected final void inject(FaultKind kind, Duration length) {
    inject(new Fault(kind, Duration.ZERO, length, List.of(target.name()), Fault.FULL_STRENGTH));
  }

  protected final void inject(Fault... faults) {
    injector.inject(new FaultSchedule(List.of(faults)));
  }

  /** A fault of the target at full strength. Its begin and end are in seconds from now. */
  protected final Fault fault(FaultKind kind, long begin, long end) {
    List<String> names = List.of(target.name());
    return new Fault(
        kind, Duration.ofSeconds(begin), Duration.ofSeconds(end), names, Fault.FULL_STRENGTH);
  }

  /** How many effects faults of a kind had. */
  protected final long count(FaultKind kind) {
    return injector.counts().getOrDefault(kind, 0L);
  }

  /** Runs the simulation and publishes a block every four seconds. */
  protected final void run(Duration duration) {
    for (long i = 0; i < duration.toSeconds(); i++) {
      if (i % SECONDS_PER_BLOCK == 0) {
        channel.createBlock(BlockContent.random(12));
      }
      simulation.run(Duration.ofSeconds(1));
    }
  }

  /**
   * Publishes a block, runs the simulation for four seconds, and returns how long the block took to
   * reach every node. Fails if a node does not get the block in that time.
   */
  protected final Duration publishAndMeasureLatency() {
    Duration interval = Duration.ofSeconds(SECONDS_PER_BLOCK);
    channel.createBlock(BlockContent.random(12));
    long number = channel.newest();
    Duration latency =
        simulation
            .runUntil(() -> nodes.stream().allMatch(node -> channel.has(node, number)), interval)
            .orElseThrow(() -> new AssertionError("block " + number + " took over " + interval));
    simulation.run(interval.minus(latency));
    return latency;
  }

  /**
   * Checks that all nodes see each other, also in the channel, and have all but the newest blocks.
   */
  protected final void assertConnected() {
    for (SimulatedNode node : nodes) {
      List<PkiId> others =
          nodes.stream().filter(other -> other != node).map(SimulatedNode::pkiId).toList();
      assertThat(node.isRunning()).as(node.name()).isTrue();
      assertThat(alive(node)).as("members at " + node.name()).containsAll(others);
      assertThat(peersOf(node)).as("peers at " + node.name()).containsAll(others);
      assertThat(channel.height(node))
          .as("height of " + node.name())
          .isGreaterThan(channel.newest() - 5);
    }
  }

  /** Checks that the network recovers. */
  protected final void assertRecovers() {
    run(RECOVERY);
    assertConnected();
  }
}
