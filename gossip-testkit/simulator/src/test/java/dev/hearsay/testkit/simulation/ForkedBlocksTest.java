// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Two publishers continue a channel at the same time with different blocks. */
class ForkedBlocksTest {

  private static final int COMMON = 4;
  private static final int LAST = 12;

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> nodes = Networks.organization(simulation, Networks.ORG1, 6);
  private final SimulatedNode first = nodes.getFirst();
  private final SimulatedNode second = nodes.getLast();

  /** Makes the blocks of one publisher, each with the hash of the previous one. */
  private final class Chain {
    private final List<Bytes> blocks;
    private final String transactions;

    Chain(String transactions, List<Bytes> previous) {
      this.transactions = transactions;
      this.blocks = new ArrayList<>(previous);
    }

    Bytes next() {
      Bytes previous = blocks.isEmpty() ? Bytes.EMPTY : blocks.getLast();
      Bytes data = Bytes.utf8(transactions);
      blocks.add(
          simulation
              .authority()
              .newBlock(SimulatedChannel.CHANNEL, blocks.size() + 1, previous, data));
      return blocks.getLast();
    }

    long publishNextAt(SimulatedNode node) {
      Bytes block = next();
      return node.command(simulation.gossip(SimulatedChannel.CHANNEL, blocks.size(), block));
    }
  }

  @Test
  void noNodeMixesTheBlocksOfTwoChains() {
    SimulatedChannel.join(simulation, nodes);
    simulation.run(Duration.ofSeconds(10));
    Chain right = new Chain("a", List.of());
    for (int i = 0; i < COMMON; i++) {
      right.publishNextAt(first);
    }
    simulation.run(Duration.ofSeconds(1));
    Chain fork = new Chain("b", right.blocks);
    for (int number = COMMON + 1; number <= LAST; number++) {
      right.publishNextAt(first);
      fork.publishNextAt(second);
      simulation.run(Duration.ofMillis(20));
    }
    simulation.run(Duration.ofSeconds(30));

    for (SimulatedNode node : nodes.subList(1, nodes.size() - 1)) {
      assertThat(lastDeliveredTo(node)).as(node.name()).isIn(right.blocks, fork.blocks);
    }
    assertThat(nodes).flatMap(Networks::rejections).contains(Rejection.WRONG_PREVIOUS_HASH);
  }

  @Test
  void publisherLearnsThatSomebodyElseWasFirst() {
    SimulatedChannel.join(simulation, nodes);
    simulation.run(Duration.ofSeconds(10));
    new Chain("a", List.of()).publishNextAt(first);
    simulation.run(Duration.ofSeconds(1));
    long late = new Chain("b", List.of()).publishNextAt(second);
    simulation.run(Duration.ofSeconds(1));

    assertThat(second.replies().to(late)).get().isInstanceOf(Reply.ForkedBlock.class);
    assertThat(second.view().channels()).hasSize(1);
  }

  /** The blocks in the order of their numbers; of those with the same number, the last one. */
  private static List<Bytes> lastDeliveredTo(SimulatedNode node) {
    Map<Long, Bytes> blocks = new TreeMap<>();
    for (ChannelMessage message : node.replies().delivered()) {
      if (message.content() instanceof Content.DataMessage(Content.Payload payload)) {
        blocks.put(payload.number(), payload.block());
      }
    }
    return List.copyOf(blocks.values());
  }
}
