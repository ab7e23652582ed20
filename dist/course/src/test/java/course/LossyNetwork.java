// SPDX-License-Identifier: Apache-2.0
package course;

import static course.Cluster.NODES;
import static course.Cluster.STEP_MILLIS;
import static java.util.Comparator.comparingInt;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The faults, deadlines and message limit that parts 2 and 3 of exercise 9 have in common. */
final class LossyNetwork {
  private static final int LOST_PER_MILLE = 200;
  private static final long LONGEST_WAIT_MILLIS = 60_000;
  private static final int MAX_RATE = 6;

  private LossyNetwork() {}

  /** Loses messages and separates each node from one peer, so that no node can serve all others. */
  static void degrade(Cluster cluster) {
    cluster.loseMessages(LOST_PER_MILLE);
    cluster.note(Trace.ALL, "the network loses " + LOST_PER_MILLE / 10 + "% of all messages");
    List<Integer> nodes = cluster.run.nodes();
    for (int i = 0; i < NODES; i++) {
      int peer = nodes.get((i + NODES / 2) % NODES);
      cluster.note(nodes.get(i), "can never reach node " + peer);
      if (i < NODES / 2) {
        cluster.separate(nodes.get(i), peer, "unreachable");
      }
    }
  }

  /**
   * Runs the network until no node is behind, for at most a minute, and returns the time in
   * seconds, or infinity. If any nodes are behind at the deadline, it reports the first.
   */
  static double timeUntilNone(
      Cluster cluster, Supplier<List<Integer>> behind, int deadlineSeconds, IntConsumer report) {
    for (long millis = 0; millis <= LONGEST_WAIT_MILLIS; millis += STEP_MILLIS) {
      List<Integer> nodes = behind.get();
      if (nodes.isEmpty()) {
        return millis / 1_000.0;
      }
      if (millis == deadlineSeconds * 1_000L) {
        report.accept(Collections.min(nodes));
      }
      cluster.step();
    }
    return Double.POSITIVE_INFINITY;
  }

  /** Checks the message rate, and returns it as the first figure. */
  static Map<String, Double> checkRate(Cluster cluster, long startMillis) {
    int total = IntStream.of(cluster.sent).sum();
    double rate = total * 1_000.0 / (cluster.millis() - startMillis) / NODES;
    if (rate > MAX_RATE) {
      int busiest = Collections.max(cluster.run.nodes(), comparingInt(node -> cluster.sent[node]));
      cluster.fail(
          busiest,
          String.format(
              Locale.ROOT,
              "is the busiest node. The nodes have sent %.2f messages per node and second, but the"
                  + " limit is %s. Messages by type: %s",
              rate,
              MAX_RATE,
              cluster.trace.messagesByType()));
    }
    return new LinkedHashMap<>(Map.of("messages per node and second", rate));
  }
}
