// SPDX-License-Identifier: Apache-2.0
package course;

import static course.Cluster.NODES;
import static java.util.Comparator.comparingInt;

import dev.hearsay.testkit.memory.Imposed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The three experiments of exercise 9, with their rules. An experiment reports a broken rule to its
 * cluster, and returns its figures by name. A time of infinity means never.
 */
final class Experiments {
  private static final int VALUES = 20;
  private static final int LOST_PER_MILLE = 200;
  private static final long STEP_MILLIS = 100;
  private static final long PUBLISH_MILLIS = 250;
  private static final long SPREAD_MILLIS = 2_000;
  private static final long LONGEST_WAIT_MILLIS = 60_000;

  private static final int MAX_MESSAGES_PER_VALUE = 5;
  private static final int MIN_REACHED_PERCENT = 90;
  private static final long MAX_LATENCY_MILLIS = 500;
  private static final int MAX_RATE = 6;
  private static final int MAX_REPAIR_SECONDS = 15;
  private static final int MAX_DETECTION_SECONDS = 20;
  private static final int MAX_RECOVERY_SECONDS = 15;
  private static final long LASTING_MILLIS = 10_000;

  private Experiments() {}

  // ---- Part 1

  /** How one value spread. */
  private record Spread(Cluster cluster, int index, long startMillis, int busiest) {
    Map<Integer, Long> deliveries() {
      return cluster.deliveries.get(index);
    }

    List<Integer> missed() {
      return cluster.run.otherNodes().stream()
          .filter(node -> !deliveries().containsKey(node))
          .sorted()
          .toList();
    }

    double reachedPercent() {
      return 100 - 100.0 * missed().size() / (NODES - 1);
    }

    long latencyMillis() {
      return deliveries().values().stream().reduce(startMillis, Math::max) - startMillis;
    }

    /** Reports a counterexample that shows the first nodes to get the value, and one other node. */
    void fail(int node, String text) {
      Stream<Integer> first =
          Stream.concat(Stream.of(cluster.run.mainNode()), deliveries().keySet().stream());
      List<Integer> nodes = Stream.concat(first.distinct().limit(3), Stream.of(node)).toList();
      cluster.fail(
          new Counterexample(
              text, nodes, startMillis, startMillis + SPREAD_MILLIS - STEP_MILLIS, Trace.ALL));
    }
  }

  /** Publishes values one at a time in a network without faults. */
  static Map<String, Double> push(Cluster cluster) {
    List<Spread> spreads = new ArrayList<>();
    for (int i = 0; i < VALUES; i++) {
      spreads.add(spread(cluster, i));
    }
    double reached = spreads.stream().mapToDouble(Spread::reachedPercent).sum() / VALUES;
    if (reached < MIN_REACHED_PERCENT) {
      Spread first =
          spreads.stream()
              .filter(spread -> spread.reachedPercent() < MIN_REACHED_PERCENT)
              .findFirst()
              .orElseThrow();
      first.fail(
          first.missed().getFirst(),
          format(
              "nodes %s never delivered %s, which node %s published at %s. On average, a value"
                  + " reached %.1f%% of the other nodes, but it must reach %s%%",
              first.missed(),
              Trace.name(first.index()),
              cluster.run.mainNode(),
              Trace.seconds(first.startMillis()),
              reached,
              MIN_REACHED_PERCENT));
    }
    long latency = spreads.stream().map(Spread::latencyMillis).sorted().toList().get(VALUES / 2);
    if (latency > MAX_LATENCY_MILLIS) {
      Spread first =
          spreads.stream()
              .filter(spread -> spread.latencyMillis() > MAX_LATENCY_MILLIS)
              .findFirst()
              .orElseThrow();
      int last = List.copyOf(first.deliveries().keySet()).getLast();
      first.fail(
          last,
          format(
              "%s took %s to reach node %s. The median time to the last node is %s, but the limit"
                  + " is %s",
              Trace.name(first.index()),
              Trace.seconds(first.latencyMillis()),
              last,
              Trace.seconds(latency),
              Trace.seconds(MAX_LATENCY_MILLIS)));
    }

    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("messages per value", (double) IntStream.of(cluster.sent).sum() / VALUES);
    figures.put(
        "  from the busiest node", spreads.stream().mapToDouble(Spread::busiest).max().orElse(0));
    figures.put("nodes reached (%)", reached);
    figures.put("time to the last node (s)", latency / 1_000.0);
    return figures;
  }

  private static Spread spread(Cluster cluster, int index) {
    long start = cluster.millis();
    int[] before = cluster.sent.clone();
    int busiest = 0;
    cluster.publishNext(cluster.run.mainNode());
    while (cluster.millis() < start + SPREAD_MILLIS) {
      step(cluster);
      for (int node = 0; node < NODES; node++) {
        int sent = cluster.sent[node] - before[node];
        busiest = Math.max(busiest, sent);
        if (sent > MAX_MESSAGES_PER_VALUE) {
          String text =
              format(
                  "by %s, node %s had sent %s messages for %s, but the limit is %s per value",
                  Trace.seconds(cluster.millis()),
                  node,
                  sent,
                  Trace.name(index),
                  MAX_MESSAGES_PER_VALUE);
          cluster.fail(new Counterexample(text, List.of(node), start, cluster.millis(), Trace.ALL));
        }
      }
    }
    return new Spread(cluster, index, start, busiest);
  }

  // ---- Part 2

  /** Publishes values on both sides of a partition. The publishers hang before it heals. */
  static Map<String, Double> repair(Cluster cluster) {
    long start = cluster.millis();
    degrade(cluster);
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
        timeUntilNone(
            cluster,
            () -> running.stream().filter(node -> !missing(cluster, node).isEmpty()).toList(),
            MAX_REPAIR_SECONDS,
            node -> reportMissing(cluster, node, running, publishers));

    Map<String, Double> figures = checkRate(cluster, start);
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
        format(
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
              published + SPREAD_MILLIS,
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

  // ---- Part 3

  /** Lets a node fail and resume. */
  static Map<String, Double> detection(Cluster cluster) {
    Run run = cluster.run;
    int failing = run.mainNode();
    long start = cluster.millis();
    degrade(cluster);
    Set<List<Integer>> falsePositives = new HashSet<>();
    while (cluster.millis() < start + run.delay().toMillis()) {
      step(cluster);
      checkSuspicions(cluster, run.nodes(), falsePositives);
    }

    Runnable resume = run.cutsOff() ? cutOff(cluster) : cluster.pause(failing);
    String fault = run.cutsOff() ? "is cut off" : "hangs";
    cluster.note(failing, fault);
    double detection =
        timeUntilNone(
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
                    format(
                        "does not suspect node %s, which %s and has been silent for %s s",
                        failing, fault, MAX_DETECTION_SECONDS)));

    resume.run();
    cluster.note(failing, "resumes");
    double recovery = recovery(cluster);

    Map<String, Double> figures = checkRate(cluster, start);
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
                format(
                    "suspects node %s, which resumed %s ago",
                    resumed, Trace.seconds(cluster.millis() - start)));
    double recovery =
        timeUntilNone(cluster, () -> nodesThatSuspect(cluster, true), MAX_RECOVERY_SECONDS, report);
    long deadline = start + MAX_RECOVERY_SECONDS * 1_000L;
    while (cluster.millis() < deadline + LASTING_MILLIS) {
      step(cluster);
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

  // ---- Parts 2 and 3

  /** Loses messages and separates each node from one peer, so that no node can serve all others. */
  private static void degrade(Cluster cluster) {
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
   * seconds. If any nodes are behind at the deadline, it reports the first.
   */
  private static double timeUntilNone(
      Cluster cluster, Supplier<List<Integer>> behind, int deadlineSeconds, IntConsumer report) {
    for (long millis = 0; millis <= LONGEST_WAIT_MILLIS; millis += STEP_MILLIS) {
      List<Integer> nodes = behind.get();
      if (nodes.isEmpty()) {
        return millis / 1_000.0;
      }
      if (millis == deadlineSeconds * 1_000L) {
        report.accept(Collections.min(nodes));
      }
      step(cluster);
    }
    return Double.POSITIVE_INFINITY;
  }

  /** Checks the message rate, and returns it as the first figure. */
  private static Map<String, Double> checkRate(Cluster cluster, long startMillis) {
    int total = IntStream.of(cluster.sent).sum();
    double rate = total * 1_000.0 / (cluster.millis() - startMillis) / NODES;
    if (rate > MAX_RATE) {
      int busiest = Collections.max(cluster.run.nodes(), comparingInt(node -> cluster.sent[node]));
      cluster.fail(
          busiest,
          format(
              "is the busiest node. The nodes have sent %.2f messages per node and second, but the"
                  + " limit is %s. Messages by type: %s",
              rate, MAX_RATE, cluster.trace.messagesByType()));
    }
    return new LinkedHashMap<>(Map.of("messages per node and second", rate));
  }

  private static void step(Cluster cluster) {
    cluster.simulation.run(Duration.ofMillis(STEP_MILLIS));
  }

  private static String format(String template, Object... arguments) {
    return String.format(Locale.ROOT, template, arguments);
  }
}
