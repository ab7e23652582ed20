// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A simulated network for exercise 9, in which one node publishes numbered values. Your nodes and
 * Hearsay's nodes face the same faults and are measured in the same way.
 */
abstract class Cluster {
  static final int NODES = 24;

  final Simulation simulation;
  final Run run;

  /** The number of messages that each node has sent. */
  final int[] sent = new int[NODES];

  /** For each published value, the time at which each node delivered it. */
  final List<Map<Integer, Duration>> deliveries = new ArrayList<>();

  private final Randomness losses;

  Cluster(Simulation simulation, Run run) {
    this.run = run;
    this.simulation = simulation;
    this.losses = simulation.randomness("loss");
  }

  /** Makes the main node publish the value with this index. */
  abstract void publish(int index);

  /** Makes a node hang, and returns the action that resumes it. */
  abstract Runnable pause(int node);

  /** Returns the nodes that a node considers dead. */
  abstract Set<Integer> suspects(int node);

  final void publishNext() {
    deliveries.add(new HashMap<>());
    publish(deliveries.size() - 1);
  }

  final void delivered(int node, int index) {
    Duration earlier = deliveries.get(index).putIfAbsent(node, simulation.elapsed());
    assertThat(earlier).withFailMessage("node %s delivered a value twice", node).isNull();
  }

  final void loseMessages(int perMille) {
    simulation.network().imposeEverywhere(() -> loss(perMille), () -> {});
  }

  /** Drops all messages between two nodes. */
  final List<Imposed> separate(int one, int other) {
    return List.of(
        simulation.network().impose(name(one), name(other), loss(1_000), () -> {}),
        simulation.network().impose(name(other), name(one), loss(1_000), () -> {}));
  }

  private Loss loss(int perMille) {
    return new Loss(new Probability(losses, perMille));
  }

  static String name(int node) {
    return "peer" + node;
  }
}
