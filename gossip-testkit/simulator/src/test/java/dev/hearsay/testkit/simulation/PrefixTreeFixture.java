// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.event.GossipEvent.BlockPushed;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.event.GossipEvent.Rejected;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * A channel of one organization in a local network: links take 0.3 to 1 ms, and a verification up
 * to 1 ms. Unless a test says otherwise, all nodes push blocks along the prefix tree.
 */
abstract class PrefixTreeFixture {

  static final int NODES = 12;
  static final int BLOCKS = 40;

  /** Two or three hops. */
  static final Duration PUSHED = Duration.ofMillis(8);

  /** A question or two, where a pull takes more than 100 ms. */
  static final Duration ASKED_FOR = Duration.ofMillis(30);

  /** The first blocks, from which nodes learn how long a push takes. */
  private static final int WARMUP = 20;

  private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(60);
  private static final Duration UNTIL_ALL_KNOW_ALL = Duration.ofSeconds(20);

  static final NodeSettings TREE =
      Networks.pushing(PushSettings.defaults().withStrategy("prefix-tree"));

  final Simulation simulation =
      Networks.empty(
          new SimulationSettings(
              4, Duration.ofNanos(300_000), Duration.ofMillis(1), Duration.ofMillis(1), TREE));

  private final Map<Long, Duration> published = new LinkedHashMap<>();
  private final Map<Long, Map<SimulatedNode, Duration>> delivered = new LinkedHashMap<>();
  private long newest;

  /** The size of each block. */
  int blockBytes = 100;

  PrefixTreeFixture() {
    simulation.listen(
        new SimulationListener() {
          @Override
          public void emitted(SimulatedNode node, GossipEvent event) {
            if (event instanceof BlockDelivered block) {
              delivered
                  .computeIfAbsent(block.number(), _ -> new LinkedHashMap<>())
                  .putIfAbsent(node, simulation.elapsed());
            }
          }
        });
  }

  /** Starts the nodes, and waits until all know each other as members of the channel. */
  final SimulatedChannel join(List<SimulatedNode> nodes) {
    SimulatedChannel channel = SimulatedChannel.form(simulation, nodes, Duration.ofSeconds(30));
    simulation.run(UNTIL_ALL_KNOW_ALL);
    return channel;
  }

  final List<SimulatedNode> organization() {
    return Networks.organization(simulation, ORG1, NODES);
  }

  /** Publishes {@link #BLOCKS} blocks, each at all {@code publishers} at the same time. */
  final void publish(SimulatedChannel channel, SimulatedNode... publishers) {
    for (int block = 0; block < BLOCKS; block++) {
      newest++;
      published.put(newest, simulation.elapsed());
      for (SimulatedNode publisher : publishers) {
        publisher.command(new Command.Gossip(channel.block(newest, blockBytes)));
      }
      simulation.run(BETWEEN_BLOCKS);
    }
  }

  /**
   * The longest time that one of the last blocks took to one of these nodes.
   *
   * @throws AssertionError if one did not arrive
   */
  final Duration slowestDelivery(List<SimulatedNode> nodes) {
    Duration slowest = Duration.ZERO;
    for (long number : lastBlocks()) {
      Map<SimulatedNode, Duration> times = delivered.getOrDefault(number, Map.of());
      assertThat(times).as("block " + number).containsKeys(array(nodes));
      Duration begin = requireNonNull(published.get(number));
      for (SimulatedNode node : nodes) {
        Duration took = requireNonNull(times.get(node)).minus(begin);
        slowest = took.compareTo(slowest) > 0 ? took : slowest;
      }
    }
    return slowest;
  }

  private static SimulatedNode[] array(List<SimulatedNode> nodes) {
    return nodes.toArray(SimulatedNode[]::new);
  }

  private List<Long> lastBlocks() {
    return LongStream.rangeClosed(newest - BLOCKS + WARMUP + 1, newest).boxed().toList();
  }

  /** How many copies of one of the last blocks these nodes have pushed, on average. */
  final double copies(List<SimulatedNode> nodes) {
    List<Long> last = lastBlocks();
    return events(nodes, BlockPushed.class).stream()
            .filter(block -> last.contains(block.number()))
            .mapToInt(BlockPushed::copies)
            .sum()
        / (double) last.size();
  }

  static <E extends GossipEvent> List<E> events(List<SimulatedNode> nodes, Class<E> kind) {
    return nodes.stream().flatMap(node -> Networks.events(node, kind).stream()).toList();
  }

  static List<Rejected> rejected(List<SimulatedNode> nodes, Rejection reason) {
    return events(nodes, Rejected.class).stream().filter(r -> r.reason() == reason).toList();
  }

  static long pulled(List<SimulatedNode> nodes) {
    return events(nodes, BlockDelivered.class).stream()
        .filter(block -> block.route() == BlockRoute.PULLED)
        .count();
  }
}
