// SPDX-License-Identifier: Apache-2.0
package course;

import static course.Cluster.NODES;

import dev.hearsay.testkit.memory.Imposed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The three experiments of exercise 9. Times are in seconds, and infinity means never. */
final class Experiments {
  private static final int VALUES = 20;
  private static final int LOST_PER_MILLE = 200;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration STEP = Duration.ofMillis(100);

  private Experiments() {}

  /**
   * @param messages the average number of messages per value
   * @param busiest the most messages that one node sends for one value
   * @param reached the average percentage of the other nodes that deliver a value
   * @param latency the median time until the last of those nodes delivers it
   */
  record Push(double messages, double busiest, double reached, double latency) {}

  /** Publishes values one at a time in a network without faults. */
  static Push push(Cluster cluster) {
    List<Double> latencies = new ArrayList<>();
    long reached = 0;
    int busiest = 0;
    for (int i = 0; i < VALUES; i++) {
      Duration start = cluster.simulation.elapsed();
      int[] before = cluster.sent.clone();
      cluster.publishNext();
      cluster.simulation.run(Duration.ofSeconds(2));
      for (int node = 0; node < NODES; node++) {
        busiest = Math.max(busiest, cluster.sent[node] - before[node]);
      }
      Map<Integer, Duration> times = cluster.deliveries.getLast();
      reached += cluster.run.otherNodes().stream().filter(times::containsKey).count();
      latencies.add(
          seconds(times.values().stream().max(Duration::compareTo).orElse(start).minus(start)));
    }
    Collections.sort(latencies);
    return new Push(
        (double) IntStream.of(cluster.sent).sum() / VALUES,
        busiest,
        100.0 * reached / (VALUES * (NODES - 1)),
        latencies.get(VALUES / 2));
  }

  /**
   * @param rate the average number of messages per node and second
   * @param repair the time from the end of the partition until all running nodes have all values
   */
  record Repair(double rate, double repair) {}

  /** Publishes values during a partition. The publisher hangs before the partition ends. */
  static Repair repair(Cluster cluster) {
    Duration start = cluster.simulation.elapsed();
    degrade(cluster);
    List<Integer> nodes = cluster.run.nodes();
    List<Imposed> partition = new ArrayList<>();
    for (int one = 0; one < NODES / 2; one++) {
      for (int other = NODES / 2; other < NODES; other++) {
        partition.addAll(cluster.separate(nodes.get(one), nodes.get(other)));
      }
    }
    for (int i = 0; i < VALUES; i++) {
      cluster.publishNext();
      cluster.simulation.run(Duration.ofMillis(250));
    }
    cluster.simulation.run(cluster.run.delay());
    cluster.pause(cluster.run.mainNode());
    cluster.simulation.run(Duration.ofSeconds(1));
    partition.forEach(Imposed::lift);

    double repair =
        timeUntil(
            cluster,
            () ->
                cluster.deliveries.stream()
                    .allMatch(times -> times.keySet().containsAll(cluster.run.otherNodes())));
    return new Repair(rate(cluster, start), repair);
  }

  /**
   * @param rate the average number of messages per node and second
   * @param falsePositives the number of pairs in which one running node suspected the other
   * @param detection the time until all nodes suspect the node that fails
   * @param recovery the time from when it resumes until no node suspects it
   */
  record Detection(double rate, int falsePositives, double detection, double recovery) {}

  /** Lets a node fail and resume. */
  static Detection detection(Cluster cluster) {
    Run run = cluster.run;
    Duration start = cluster.simulation.elapsed();
    degrade(cluster);
    Set<List<Integer>> falsePositives = new HashSet<>();
    for (Duration time = Duration.ZERO; time.compareTo(run.delay()) < 0; time = time.plus(STEP)) {
      cluster.simulation.run(STEP);
      falsePositives.addAll(suspicionsAmong(run.nodes(), cluster));
    }

    Runnable resume = run.cutsOff() ? cutOff(cluster) : cluster.pause(run.mainNode());
    double detection =
        timeUntil(
            cluster,
            () -> {
              falsePositives.addAll(suspicionsAmong(run.otherNodes(), cluster));
              return suspecting(cluster) == NODES - 1;
            });
    resume.run();
    double recovery = timeUntil(cluster, () -> suspecting(cluster) == 0);
    return new Detection(rate(cluster, start), falsePositives.size(), detection, recovery);
  }

  /** Loses messages and separates each node from one peer, so that no node can serve all others. */
  private static void degrade(Cluster cluster) {
    cluster.loseMessages(LOST_PER_MILLE);
    List<Integer> nodes = cluster.run.nodes();
    for (int i = 0; i < NODES / 2; i++) {
      cluster.separate(nodes.get(i), nodes.get(i + NODES / 2));
    }
  }

  /** Separates the main node from all others, and returns the action that reconnects it. */
  private static Runnable cutOff(Cluster cluster) {
    List<Imposed> cuts = new ArrayList<>();
    for (int other : cluster.run.otherNodes()) {
      cuts.addAll(cluster.separate(cluster.run.mainNode(), other));
    }
    return () -> cuts.forEach(Imposed::lift);
  }

  private static List<List<Integer>> suspicionsAmong(List<Integer> nodes, Cluster cluster) {
    List<List<Integer>> pairs = new ArrayList<>();
    for (int node : nodes) {
      for (int suspect : cluster.suspects(node)) {
        if (nodes.contains(suspect)) {
          pairs.add(List.of(node, suspect));
        }
      }
    }
    return pairs;
  }

  private static long suspecting(Cluster cluster) {
    int failed = cluster.run.mainNode();
    return cluster.run.otherNodes().stream()
        .filter(node -> cluster.suspects(node).contains(failed))
        .count();
  }

  /** Runs the network until a condition holds, for at most a minute. */
  private static double timeUntil(Cluster cluster, BooleanSupplier condition) {
    for (Duration time = Duration.ZERO; time.compareTo(MINUTE) <= 0; time = time.plus(STEP)) {
      if (condition.getAsBoolean()) {
        return seconds(time);
      }
      cluster.simulation.run(STEP);
    }
    return Double.POSITIVE_INFINITY;
  }

  private static double rate(Cluster cluster, Duration start) {
    double seconds = seconds(cluster.simulation.elapsed().minus(start));
    return IntStream.of(cluster.sent).sum() / seconds / NODES;
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1_000.0;
  }
}
