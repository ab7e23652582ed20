// SPDX-License-Identifier: Apache-2.0
package course;

import static course.Cluster.NODES;
import static course.Cluster.VALUES;

import dev.hearsay.testkit.memory.Imposed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The experiment and the rules of exercise 9, part 2. */
final class RepairExperiment {
  private static final long PUBLISH_MILLIS = 250;
  private static final long SHOWN_AFTER_PUBLISHING_MILLIS = 2_000;
  private static final int MAX_REPAIR_SECONDS = 15;

  private RepairExperiment() {}

  /** Publishes values on both sides of a partition. The publishers hang before it heals. */
  static Map<String, Double> run(Cluster cluster) {
    long start = cluster.millis();
    LossyNetwork.degrade(cluster);
    List<Integer> nodes = cluster.run.nodes();
    List<Integer> half = nodes.subList(0, NODES / 2);
    List<Imposed> partition = new ArrayList<>();
    for (int one : half) {
      for (int other : nodes.subList(NODES / 2, NODES)) {
        partition.addAll(cluster.separate(one, other, "partition"));
      }
    }
    cluster.note(
        Trace.ALL, "a partition separates " + half.stream().sorted().toList() + " from the rest");

    List<Integer> publishers = List.of(nodes.getFirst(), nodes.getLast());
    for (int i = 0; i < VALUES; i++) {
      cluster.publishNext(publishers.get(i % 2));
      cluster.simulation.run(Duration.ofMillis(PUBLISH_MILLIS));
    }
    cluster.simulation.run(cluster.run.delay());
    publishers.forEach(cluster::pause);
    cluster.note(Trace.ALL, "the publishers " + publishers + " hang");
    cluster.simulation.run(Duration.ofSeconds(1));
    partition.forEach(Imposed::lift);
    cluster.note(Trace.ALL, "the partition heals");

    List<Integer> running = nodes.subList(1, NODES - 1);
    double repair =
        LossyNetwork.timeUntilNone(
            cluster,
            () -> running.stream().filter(node -> !missing(cluster, node).isEmpty()).toList(),
            MAX_REPAIR_SECONDS,
            node -> reportMissing(cluster, node, running, publishers));

    Map<String, Double> figures = LossyNetwork.checkRate(cluster, start);
    figures.put("time to repair (s)", repair);
    return figures;
  }

  /** Shows the node that lacks a value, or the publisher if the value has never left it. */
  private static void reportMissing(
      Cluster cluster, int node, List<Integer> running, List<Integer> publishers) {
    List<Integer> missing = missing(cluster, node);
    int value = missing.getFirst();
    int publisher = publishers.get(value % 2);
    long owners = running.stream().filter(cluster.deliveries.get(value)::containsKey).count();
    String mistake =
        String.format(
            "has not delivered %s, although the partition healed %s s ago. Node %s published %s,"
                + " and %s of the %s running nodes have delivered it",
            missing.stream().map(Trace::name).toList(),
            MAX_REPAIR_SECONDS,
            publisher,
            Trace.name(value),
            owners,
            running.size());
    if (owners > 0) {
      cluster.fail(node, mistake);
    } else {
      long published = value * PUBLISH_MILLIS;
      cluster.fail(
          new Counterexample(
              "node " + node + " " + mistake,
              List.of(publisher),
              published,
              published + SHOWN_AFTER_PUBLISHING_MILLIS,
              Trace.ALL));
    }
  }

  /** Returns the indexes of the values that a node has not delivered. */
  private static List<Integer> missing(Cluster cluster, int node) {
    return IntStream.range(0, VALUES)
        .filter(index -> !cluster.deliveries.get(index).containsKey(node))
        .boxed()
        .toList();
  }
}
