// SPDX-License-Identifier: Apache-2.0
package course;

import dev.hearsay.testkit.memory.Imposed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/** The experiment and the rules of exercise 9, part 3. */
final class DetectionExperiment {
  private static final int MAX_DETECTION_SECONDS = 20;
  private static final int MAX_RECOVERY_SECONDS = 15;
  private static final long LASTING_MILLIS = 10_000;

  private DetectionExperiment() {}

  /** Lets a node fail and resume. */
  static Map<String, Double> run(Cluster cluster) {
    Run run = cluster.run;
    int failing = run.mainNode();
    long start = cluster.millis();
    LossyNetwork.degrade(cluster);
    Set<List<Integer>> falsePositives = new HashSet<>();
    while (cluster.millis() < start + run.delay().toMillis()) {
      cluster.step();
      checkSuspicions(cluster, run.nodes(), falsePositives);
    }

    Runnable resume = run.cutsOff() ? cutOff(cluster) : cluster.pause(failing);
    String fault = run.cutsOff() ? "is cut off" : "hangs";
    cluster.note(failing, fault);
    double detection =
        LossyNetwork.timeUntilNone(
            cluster,
            () -> {
              checkSuspicions(cluster, run.otherNodes(), falsePositives);
              return nodesThatSuspect(cluster, false);
            },
            MAX_DETECTION_SECONDS,
            node ->
                cluster.fail(
                    node,
                    failing,
                    "does not suspect node %s, which %s and has been silent for %s s"
                        .formatted(failing, fault, MAX_DETECTION_SECONDS)));

    resume.run();
    cluster.note(failing, "resumes");
    double recovery = recovery(cluster);

    Map<String, Double> figures = LossyNetwork.checkRate(cluster, start);
    figures.put("false positives (pairs)", (double) falsePositives.size());
    figures.put("time to detect (s)", detection);
    figures.put("time to recover (s)", recovery);
    return figures;
  }

  /** Returns the seconds until no node suspects the resumed node, and checks that this lasts. */
  private static double recovery(Cluster cluster) {
    int resumed = cluster.run.mainNode();
    long start = cluster.millis();
    IntConsumer report =
        node ->
            cluster.fail(
                node,
                resumed,
                "suspects node %s, which resumed %s ago"
                    .formatted(resumed, Trace.seconds(cluster.millis() - start)));
    double recovery =
        LossyNetwork.timeUntilNone(
            cluster, () -> nodesThatSuspect(cluster, true), MAX_RECOVERY_SECONDS, report);
    long deadline = start + MAX_RECOVERY_SECONDS * 1_000L;
    while (cluster.millis() < deadline + LASTING_MILLIS) {
      cluster.step();
      List<Integer> nodes = nodesThatSuspect(cluster, true);
      if (cluster.millis() >= deadline && !nodes.isEmpty()) {
        report.accept(Collections.min(nodes));
      }
    }
    return recovery;
  }

  /** Separates the main node from all others, and returns the action that reconnects it. */
  private static Runnable cutOff(Cluster cluster) {
    List<Imposed> cuts = new ArrayList<>();
    for (int other : cluster.run.otherNodes()) {
      cuts.addAll(cluster.separate(cluster.run.mainNode(), other, "cut off"));
    }
    return () -> cuts.forEach(Imposed::lift);
  }

  /** Adds the pairs in which one healthy node suspects another to {@code pairs}. */
  private static void checkSuspicions(
      Cluster cluster, List<Integer> healthy, Set<List<Integer>> pairs) {
    for (int node : healthy) {
      for (int suspect : cluster.suspects(node)) {
        if (healthy.contains(suspect) && pairs.add(List.of(node, suspect))) {
          String whom = suspect == node ? "itself" : "node " + suspect;
          cluster.fail(node, suspect, "suspects " + whom + ", which is healthy: a false positive");
        }
      }
    }
  }

  /** Returns the other nodes that suspect the main node, or those that do not. */
  private static List<Integer> nodesThatSuspect(Cluster cluster, boolean suspect) {
    return cluster.run.otherNodes().stream()
        .filter(node -> cluster.suspects(node).contains(cluster.run.mainNode()) == suspect)
        .toList();
  }
}
