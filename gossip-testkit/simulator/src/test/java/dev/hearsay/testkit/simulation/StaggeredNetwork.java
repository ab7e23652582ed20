// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.condition.Blackhole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** One organization on a LAN. Staggered starts keep the nodes' timers out of phase. */
final class StaggeredNetwork {
  final Simulation simulation;

  /** The nodes that have not exited, beginning with the bootstrap peer. */
  final List<SimulatedNode> nodes = new ArrayList<>();

  private final Randomness randomness;

  StaggeredNetwork(long seed) {
    simulation =
        Networks.empty(
            new SimulationSettings(
                seed,
                Duration.ofMillis(1),
                Duration.ofMillis(5),
                Duration.ofMillis(1),
                NodeSettings.defaults()));
    simulation.keepNoHistory();
    randomness = simulation.randomness("trials");
  }

  /** Adds the missing nodes, and lets the network settle. */
  void growTo(int size) {
    while (nodes.size() < size) {
      join();
      runUpTo(300);
    }
    simulation.run(Duration.ofSeconds(15));
  }

  SimulatedNode join() {
    SimulatedNode node = simulation.add("node" + simulation.nodes().size(), ORG1);
    node.start();
    if (!nodes.isEmpty()) {
      simulation.bootstrap(node, nodes.getFirst());
    }
    nodes.add(node);
    return node;
  }

  void close(SimulatedNode node) {
    nodes.remove(node);
    node.stop();
    simulation.plan(Duration.ofMillis(100), node::kill);
  }

  void kill(SimulatedNode node) {
    nodes.remove(node);
    node.kill();
  }

  /** Freezes the node instead of killing it, because a closed port would refuse connections. */
  void vanish(SimulatedNode node) {
    nodes.remove(node);
    var _ = node.pause();
    nodes.forEach(other -> dropPackets(node.name(), other.name()));
  }

  /** Resets the links between two nodes, and silently drops all later packets. */
  void dropPackets(String one, String other) {
    simulation.network().cut(one, other);
    simulation.network().impose(one, other, new Blackhole(), () -> {});
    simulation.network().impose(other, one, new Blackhole(), () -> {});
  }

  void runUpTo(int millis) {
    simulation.run(Duration.ofMillis(randomness.nextInt(millis)));
  }

  /** Runs until a condition holds, but at most for a minute, and returns the time. */
  Duration timeUntil(BooleanSupplier condition) {
    Duration began = simulation.elapsed();
    Duration time = Duration.ZERO;
    while (time.toSeconds() < 60 && !condition.getAsBoolean()) {
      simulation.run(Duration.ofMillis(50));
      time = simulation.elapsed().minus(began);
    }
    return time;
  }
}
