// SPDX-License-Identifier: Apache-2.0
package course;

import course.Trace.Kind;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A simulated network for exercise 9, in which nodes publish numbered values. Your nodes and
 * Hearsay's nodes face the same faults and are measured in the same way.
 */
abstract class Cluster {
  static final int NODES = 24;
  static final int VALUES = 20;

  /** How often the experiments look at the nodes. */
  static final long STEP_MILLIS = 100;

  /** How far a counterexample looks back. */
  private static final long HISTORY_MILLIS = 15_000;

  final Simulation simulation;
  final Run run;
  final Trace trace = new Trace();

  /** The number of messages that each node has sent. */
  final int[] sent = new int[NODES];

  /** For each published value, the nodes that delivered it and when, in order of delivery. */
  final List<Map<Integer, Long>> deliveries = new ArrayList<>();

  private final Randomness losses;
  private Counterexample first;

  Cluster(Simulation simulation, Run run) {
    this.run = run;
    this.simulation = simulation;
    this.losses = simulation.randomness("loss");
  }

  /** Returns the time that the nodes see. */
  abstract long millis();

  /** Makes a node publish the value with this index. */
  abstract void publish(int node, int index);

  /** Makes a node hang, and returns the action that resumes it. */
  abstract Runnable pause(int node);

  /** Returns the nodes that a node considers dead. */
  abstract Set<Integer> suspects(int node);

  /** Called when the network drops a message, while that message is being sent. */
  void dropped(String reason) {}

  final void step() {
    simulation.run(Duration.ofMillis(STEP_MILLIS));
  }

  final void publishNext(int node) {
    deliveries.add(new LinkedHashMap<>());
    trace.add(Kind.ACTION, millis(), node, "publishes " + Trace.name(deliveries.size() - 1));
    publish(node, deliveries.size() - 1);
  }

  final void delivered(int node, int index) {
    trace.add(Kind.ACTION, millis(), node, "delivers " + Trace.name(index));
    Long earlier = deliveries.get(index).putIfAbsent(node, millis());
    if (earlier != null) {
      throw fail(
          node,
          "delivered %s twice, the first time at %s"
              .formatted(Trace.name(index), Trace.seconds(earlier)));
    }
  }

  // ---- faults

  /** Records a fault of one node, or of the whole network. */
  final void note(int node, String fault) {
    trace.add(Kind.FAULT, millis(), node, fault);
  }

  final void loseMessages(int perMille) {
    simulation.network().imposeEverywhere(() -> loss(perMille), () -> dropped("at random"));
  }

  /** Drops all messages between two nodes. */
  final List<Imposed> separate(int one, int other, String reason) {
    return List.of(
        simulation.network().impose(name(one), name(other), loss(1_000), () -> dropped(reason)),
        simulation.network().impose(name(other), name(one), loss(1_000), () -> dropped(reason)));
  }

  private Loss loss(int perMille) {
    return new Loss(new Probability(losses, perMille));
  }

  static String name(int node) {
    return "peer" + node;
  }

  // ---- broken rules

  /** Returns the first counterexample of the run. */
  final Optional<Counterexample> counterexample() {
    return Optional.ofNullable(first);
  }

  /** Records a counterexample. The run continues, unless the caller throws the result. */
  final Counterexample fail(Counterexample counterexample) {
    if (first == null) {
      first = counterexample;
    }
    return counterexample;
  }

  /** Records what a node is doing wrong now. */
  final Counterexample fail(int node, String mistake) {
    return fail(node, Trace.ALL, mistake);
  }

  /** Records that a node is now wrong about a subject, which is another node. */
  final Counterexample fail(int node, int subject, String mistake) {
    return fail(
        new Counterexample(
            "at %s, node %s %s".formatted(Trace.seconds(millis()), node, mistake),
            subject == Trace.ALL ? List.of(node) : List.of(subject, node),
            Math.max(0, millis() - HISTORY_MILLIS),
            millis(),
            subject));
  }
}
