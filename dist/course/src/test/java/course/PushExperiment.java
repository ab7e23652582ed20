// SPDX-License-Identifier: Apache-2.0
package course;

import static course.Cluster.NODES;
import static course.Cluster.STEP_MILLIS;
import static course.Cluster.VALUES;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The experiment and the rules of exercise 9, part 1. */
final class PushExperiment {
  private static final long SPREAD_MILLIS = 2_000;
  private static final int MAX_MESSAGES_PER_VALUE = 5;
  private static final int MIN_REACHED_PERCENT = 90;
  private static final long MAX_LATENCY_MILLIS = 500;

  private PushExperiment() {}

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
  static Map<String, Double> run(Cluster cluster) {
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
          String.format(
              Locale.ROOT,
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
          String.format(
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
      cluster.step();
      for (int node = 0; node < NODES; node++) {
        int sent = cluster.sent[node] - before[node];
        busiest = Math.max(busiest, sent);
        if (sent > MAX_MESSAGES_PER_VALUE) {
          String text =
              "by %s, node %s had sent %s messages for %s, but the limit is %s per value"
                  .formatted(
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
}
