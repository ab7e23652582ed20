// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the pace of a publisher that runs ahead of its replies, as {@code publishAsync} does. */
final class PublishBurstTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final int BLOCKS = 800;

  /** Half of a peer's queue. */
  private static final int AHEAD = 100;

  private static final class Network {
    final Simulation simulation;
    final List<SimulatedNode> nodes;
    final SimulatedNode writer;

    Network(int readers) {
      simulation = Networks.empty(readers);
      nodes = Networks.organization(simulation, ORG1, 1 + readers);
      writer = nodes.getFirst();
      SimulatedChannel.form(simulation, nodes, LONG);
      simulation.run(Duration.ofSeconds(10));
    }

    Duration burst(int blockBytes) {
      return publish(blockBytes, /* runsAhead= */ true);
    }

    /** Returns the time until the last block has been published. */
    Duration publish(int blockBytes, boolean runsAhead) {
      Duration start = simulation.elapsed();
      Queue<Long> tickets = new ArrayDeque<>();
      for (long number = 1; number <= BLOCKS; number++) {
        if (tickets.size() == (runsAhead ? AHEAD : 1)) {
          long oldest = tickets.remove();
          assertThat(simulation.runUntil(() -> writer.replies().to(oldest).isPresent(), LONG))
              .isPresent();
        }
        Bytes entry = Bytes.wrap(new byte[blockBytes]);
        Command.Gossip block =
            simulation.gossip(
                CHANNEL, number, simulation.authority().newBlock(CHANNEL, number, entry));
        tickets.add(
            writer.command(new Command.Gossip(block.message(), block.link(), -number, runsAhead)));
      }
      return simulation.elapsed().minus(start);
    }
  }

  /** Two queues drift apart, and the writer does not wait for the fuller one. */
  @ParameterizedTest
  @CsvSource({"1, 100, 0", "1, 2000, 0", "1, 20000, 0", "2, 100, 30", "2, 20000, 30"})
  void writerKeepsToThePaceOfItsUplink(int readers, int blockBytes, int maxLost) {
    Network network = new Network(readers);
    network.simulation.limitUplink(network.writer, 500L * blockBytes);

    network.burst(blockBytes);

    assertThat(Networks.rejections(network.writer))
        .filteredOn(Rejection.LANE_FULL::equals)
        .hasSizeLessThanOrEqualTo(maxLost);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void frozenMinorityDoesNotDelayTheWriter(int readers) {
    Duration usual = new Network(readers).burst(20_000);
    Network network = new Network(readers);
    var _ = network.nodes.getLast().pause();

    assertThat(network.burst(20_000)).isLessThan(usual.plusMillis(500));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void frozenPeersDelayTheWriterOnlyOnce(int readers) {
    Network network = new Network(readers);
    network.nodes.stream().skip(1).forEach(SimulatedNode::pause);

    assertThat(network.burst(20_000)).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(4));
  }

  @ParameterizedTest
  @CsvSource({"1, 100", "1, 20000", "2, 100"})
  void frozenPeersDoNotDelayAWriterThatWaitsForEachBlock(int readers, int blockBytes) {
    Duration usual = new Network(readers).publish(blockBytes, /* runsAhead= */ false);
    Network network = new Network(readers);
    network.nodes.stream().skip(1).forEach(SimulatedNode::pause);

    assertThat(network.publish(blockBytes, /* runsAhead= */ false))
        .isLessThan(usual.plusMillis(500));
  }
}
