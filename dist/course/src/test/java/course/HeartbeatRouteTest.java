// SPDX-License-Identifier: Apache-2.0
package course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 1. */
@ExtendWith(EndlessLoops.class)
class HeartbeatRouteTest {
  private static final String AUTHOR = "peer4";
  private static final int NETWORKS = 3;
  private static final int NODES = 12;
  private static final int FAN_OUT = 3;

  /** Part 1. */
  @Test
  void copies() {
    for (long seed = 1; seed <= NETWORKS; seed++) {
      int copies = routeIn(seed).copies();

      System.out.printf("seed %s: %s copies%n", seed, copies);
      assertThat(copies)
          .as("copies of one heartbeat, if most of %s nodes send it to %s others", NODES, FAN_OUT)
          .isBetween(NODES / 2 * FAN_OUT, NODES * FAN_OUT)
          .matches(sent -> sent % FAN_OUT == 0, "a multiple of " + FAN_OUT);
    }
  }

  /** Part 2. */
  @Test
  void tree() {
    for (long seed = 1; seed <= NETWORKS; seed++) {
      HeartbeatRoute route = routeIn(seed);

      TreeMap<Integer, Integer> nodes = new TreeMap<>();
      route.hops().values().forEach(hops -> nodes.merge(hops, 1, Integer::sum));
      System.out.printf("seed %s: nodes by hops %s, %s copies%n", seed, nodes, route.copies());
      printTree(route, AUTHOR, "  ");
      assertThat(nodes.headMap(2))
          .as("nodes after 0 hops and after 1 hop")
          .isEqualTo(Map.of(0, 1, 1, FAN_OUT));
      assertThat(nodes.lastKey()).as("most hops").isEqualTo(nodes.size() - 1).isBetween(2, 6);
      assertThat(route.copies())
          .as("copies: each node that receives the heartbeat sends it once")
          .isEqualTo(route.hops().size() * FAN_OUT);
      assertThat(route.senders())
          .as("senders of the first copies")
          .hasSize(route.hops().size() - 1)
          .allSatisfy((receiver, sender) ->
              assertThat(route.hops()).containsEntry(receiver, route.hops().get(sender) + 1));
    }
  }

  /** Follows a heartbeat through the network generated from the seed. */
  private static HeartbeatRoute routeIn(long seed) {
    Simulation simulation = CourseNetwork.of(NODES, seed, NodeSettings.defaults());
    simulation.run(Duration.ofSeconds(20));
    HeartbeatRoute route = new HeartbeatRoute(simulation.node(AUTHOR));
    simulation.listen(route);

    simulation.run(Duration.ofSeconds(12));
    return route;
  }

  /** Prints a node, followed by the nodes that received their first copy from it. */
  private static void printTree(HeartbeatRoute route, String node, String indent) {
    System.out.println(indent + node);
    route
        .senders()
        .forEach((receiver, sender) -> {
          if (sender.equals(node)) {
            printTree(route, receiver, indent + "  ");
          }
        });
  }
}
