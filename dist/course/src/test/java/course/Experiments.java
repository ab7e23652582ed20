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
  private static final int HANGING = 5;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration STEP = Duration.ofMillis(100);

  private Experiments() {}

  /**
   * @param messages the average number of messages per value
   * @param busiest the same average for the node that sends the most
   * @param reached the average percentage of the other nodes that deliver a value
   * @param latency the median time until the last of those nodes delivers it
   */
  record Push(double messages, double busiest, double reached, double latency) {}

  /** Publishes values one at a time in a network without faults. */
  static Push push(Cluster cluster) {
    List<Double> latencies = new ArrayList<>();
    long reached = 0;
    for (int i = 0; i < VALUES; i++) {
      Duration start = cluster.simulation.elapsed();
      cluster.publishNext();
      cluster.simulation.run(Duration.ofSeconds(2));
      Map<Integer, Duration> times = cluster.deliveries.getLast();
      reached += times.keySet().stream().filter(node -> node != 0).count();
      latencies.add(
          seconds(times.values().stream().max(Duration::compareTo).orElse(start).minus(start)));
    }
    Collections.sort(latencies);
    return new Push(
        (double) IntStream.of(cluster.sent).sum() / VALUES,
        (double) IntStream.of(cluster.sent).max().orElseThrow() / VALUES,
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
    cluster.loseMessages(LOST_PER_MILLE);
    List<Imposed> partition = new ArrayList<>();
    for (int one = 0; one < NODES / 2; one++) {
      for (int other = NODES / 2; other < NODES; other++) {
        partition.addAll(cluster.separate(one, other));
      }
    }
    for (int i = 0; i < VALUES; i++) {
      cluster.publishNext();
      cluster.simulation.run(Duration.ofMillis(250));
    }
    cluster.simulation.run(Duration.ofSeconds(10));
    cluster.pause(0);
    cluster.simulation.run(Duration.ofSeconds(1));
    partition.forEach(Imposed::lift);

    double repair =
        timeUntil(
            cluster,
            () ->
                cluster.deliveries.stream()
                    .allMatch(times -> IntStream.range(1, NODES).allMatch(times::containsKey)));
    return new Repair(rate(cluster, start), repair);
  }

  /**
   * @param rate the average number of messages per node and second
   * @param falsePositives the number of pairs in which one running node suspected the other
   * @param detection the time until all nodes suspect the node that hangs
   * @param recovery the time from when it resumes until no node suspects it
   */
  record Detection(double rate, int falsePositives, double detection, double recovery) {}

  /** Lets a node hang and resume, in a network in which nodes 1 and 2 cannot reach each other. */
  static Detection detection(Cluster cluster) {
    Duration start = cluster.simulation.elapsed();
    cluster.loseMessages(LOST_PER_MILLE);
    cluster.separate(1, 2);
    Set<List<Integer>> falsePositives = new HashSet<>();
    for (Duration time = Duration.ZERO; time.compareTo(MINUTE) < 0; time = time.plus(STEP)) {
      cluster.simulation.run(STEP);
      for (int node = 0; node < NODES; node++) {
        for (int suspect : cluster.suspects(node)) {
          falsePositives.add(List.of(node, suspect));
        }
      }
    }

    Runnable resume = cluster.pause(HANGING);
    double detection = timeUntil(cluster, () -> suspecting(cluster) == NODES - 1);
    resume.run();
    double recovery = timeUntil(cluster, () -> suspecting(cluster) == 0);
    return new Detection(rate(cluster, start), falsePositives.size(), detection, recovery);
  }

  private static long suspecting(Cluster cluster) {
    return IntStream.range(0, NODES)
        .filter(node -> node != HANGING && cluster.suspects(node).contains(HANGING))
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
