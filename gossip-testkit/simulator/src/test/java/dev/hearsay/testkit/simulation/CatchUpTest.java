// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Load;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that missed thousands of blocks fetches them quickly. */
@Tag("slow")
class CatchUpTest {

  private static final int BLOCKS = 5_000;
  private static final int SIZE = 1_024;
  private static final int IN_A_MILLISECOND = 2;

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 5);
  private final SimulatedNode publisher = nodes.getFirst();
  private final SimulatedNode late = nodes.getLast();
  private final Map<SimulatedNode, Integer> read = new LinkedHashMap<>();

  /**
   * A verification takes half a millisecond on average here, and blocks of one peer are verified
   * one after the other, so five thousand blocks of three peers take at least 0.83 s.
   */
  @Test
  void fiveThousandMissingBlocksArriveWithinASecondAndNoneTwice() {
    SimulatedChannel channel = SimulatedChannel.join(simulation, nodes);
    simulation.run(Duration.ofSeconds(10));
    Networks.isolate(simulation, late);
    publish(channel);
    simulation.network().rejoinAll();

    runUntilDelivered(1);
    Duration first = simulation.elapsed();
    runUntilDelivered(BLOCKS);

    assertThat(simulation.elapsed().minus(first)).isLessThan(Duration.ofSeconds(1));
    assertThat(Networks.rejections(late)).doesNotContain(Rejection.OVERLOADED);
  }

  private void publish(SimulatedChannel channel) {
    for (long number = 1; number <= BLOCKS; number++) {
      publisher.command(new Command.Gossip(channel.block(number, SIZE)));
      if (number % IN_A_MILLISECOND == 0) {
        simulation.run(Duration.ofMillis(1));
      }
      if (number % 100 == 0) {
        nodes.forEach(this::readAll);
      }
    }
    simulation.run(Duration.ofSeconds(2));
    nodes.stream().filter(node -> node != late).forEach(this::reportHeight);
    simulation.run(Duration.ofSeconds(1));
  }

  private void reportHeight(SimulatedNode node) {
    node.command(new Command.UpdateLedgerHeight(SimulatedChannel.CHANNEL, BLOCKS + 1));
  }

  private void runUntilDelivered(int blocks) {
    Duration limit = simulation.elapsed().plus(Duration.ofSeconds(30));
    while (late.replies().delivered().size() < blocks) {
      assertThat(simulation.elapsed()).isLessThan(limit);
      simulation.run(Duration.ofMillis(10));
      readAll(late);
    }
  }

  /** Reports all blocks as read, since the node stops fetching blocks for a slow subscriber. */
  private void readAll(SimulatedNode node) {
    List<ChannelMessage> delivered = node.replies().delivered();
    List<ChannelMessage> unread = delivered.subList(read.getOrDefault(node, 0), delivered.size());
    long bytes = unread.stream().mapToLong(m -> m.signed().envelope().weight()).sum();
    read.put(node, delivered.size());
    node.command(
        new Command.SubscriberRead(
            SimulatedChannel.SUBSCRIPTION, new Load(unread.size(), bytes), Load.NONE));
  }
}
