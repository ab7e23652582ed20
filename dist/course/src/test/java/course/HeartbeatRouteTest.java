// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.AliveMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 1 against the simulated network's record of what it transmitted. */
@ExtendWith(EndlessLoops.class)
class HeartbeatRouteTest {
  private static final String AUTHOR = "peer4";
  private static final int NODES = 12;
  private static final int PRINTED_SEEDS = 3;
  private static final int LAST_SEED = 200;

  private record Transmission(String from, String to, Envelope envelope) {}

  /** The student's answer for a network, and the copies of the heartbeat that it transmitted. */
  private record Trial(long seed, HeartbeatRoute answer, List<Transmission> copies) {}

  /** Part 1. */
  @Test
  void copies() {
    for (long seed = 1; seed <= PRINTED_SEEDS; seed++) {
      Trial trial = run(seed);
      System.out.printf("seed %s: %s copies%n", seed, trial.answer().copies());
      assertCopies(trial);
    }
    otherTrials().forEach(HeartbeatRouteTest::assertCopies);
  }

  /** Part 2. */
  @Test
  void tree() {
    for (long seed = 1; seed <= PRINTED_SEEDS; seed++) {
      Trial trial = run(seed);
      assertTree(trial);

      HeartbeatRoute route = trial.answer();
      Map<Integer, Integer> nodes = new TreeMap<>();
      route.hops().values().forEach(hops -> nodes.merge(hops, 1, Integer::sum));
      System.out.printf(
          "seed %s: nodes by hops %s, %s copies%n", seed, nodes, trial.copies().size());
      printTree(route, AUTHOR, "  ");
    }
    otherTrials().forEach(HeartbeatRouteTest::assertTree);
  }

  /** Networks whose seeds and sizes differ from run to run, so that memorized answers fail. */
  private static Stream<Trial> otherTrials() {
    return new Random()
        .longs(3, PRINTED_SEEDS + 1, LAST_SEED + 1)
        .mapToObj(HeartbeatRouteTest::run);
  }

  private static void assertCopies(Trial trial) {
    int counted = trial.answer().copies();
    assertThat(counted)
        .withFailMessage(
            "seed %s: you counted %s copies, but the network transmitted %s",
            trial.seed(), counted, trial.copies().size())
        .isEqualTo(trial.copies().size());
  }

  private static void assertTree(Trial trial) {
    Map<String, String> senders = new HashMap<>();
    Map<String, Integer> hops = new LinkedHashMap<>(Map.of(AUTHOR, 0));
    for (Transmission copy : trial.copies()) {
      if (hops.putIfAbsent(copy.to(), hops.getOrDefault(copy.from(), 0) + 1) == null) {
        senders.put(copy.to(), copy.from());
      }
    }
    Set<String> nodes = new LinkedHashSet<>(hops.keySet());
    nodes.addAll(trial.answer().hops().keySet());
    nodes.addAll(trial.answer().senders().keySet());
    for (String node : nodes) {
      assertEntry(
          trial, "the sender of the first copy to", node, trial.answer().senders(), senders);
      assertEntry(trial, "the hop count of", node, trial.answer().hops(), hops);
    }
  }

  private static void assertEntry(
      Trial trial, String what, String node, Map<String, ?> answer, Map<String, ?> truth) {
    assertThat(entry(answer, node))
        .withFailMessage(
            "seed %s: for %s %s, you recorded %s instead of %s",
            trial.seed(), what, node, entry(answer, node), entry(truth, node))
        .isEqualTo(entry(truth, node));
  }

  private static String entry(Map<String, ?> map, String node) {
    return Objects.toString(map.get(node), "nothing");
  }

  private static Trial run(long seed) {
    int nodes = seed <= PRINTED_SEEDS ? NODES : NODES / 2 + (int) (seed % 10);
    Simulation simulation = CourseNetwork.of(nodes, seed, NodeSettings.defaults());
    simulation.run(Duration.ofSeconds(20));
    HeartbeatRoute answer = new HeartbeatRoute(simulation.node(AUTHOR));
    List<Transmission> record = new ArrayList<>();
    simulation.listen(answer);
    simulation.listen(
        new SimulationListener() {
          @Override
          public void transmitted(String from, String to, Envelope envelope) {
            record.add(new Transmission(from, to, envelope));
          }
        });

    simulation.run(Duration.ofSeconds(12));

    Bytes heartbeat =
        record.stream()
            .filter(each -> isOriginal(each, simulation))
            .findFirst()
            .orElseThrow()
            .envelope()
            .payload();
    record.removeIf(each -> !each.envelope().payload().equals(heartbeat));
    return new Trial(seed, answer, record);
  }

  private static boolean isOriginal(Transmission transmission, Simulation simulation) {
    return transmission.from().equals(AUTHOR)
        && simulation.decode(transmission.envelope()).content() instanceof AliveMessage heartbeat
        && heartbeat.author().equals(simulation.node(AUTHOR).pkiId());
  }

  /** Prints a node, followed by the nodes that received their first copy from it. */
  private static void printTree(HeartbeatRoute route, String node, String indent) {
    System.out.println(indent + node);
    route
        .senders()
        .forEach((receiver, sender) -> {
          if (node.equals(sender)) {
            printTree(route, receiver, indent + "  ");
          }
        });
  }
}
