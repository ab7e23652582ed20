// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.routing.PushSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes spread blocks with nothing attached to {@code BlockExtension}. */
class WithoutExtensionsTest implements SimulationListener {

  /** Blocks of this size consist of zeros, so the extension would compress and split them. */
  private static final int LARGE = 200_000;

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Set<Class<?>> carriers = new HashSet<>();
  private final Set<String> extensionsSeen = new TreeSet<>();

  @ParameterizedTest
  @ValueSource(strings = {"fabric-push", "prefix-tree"})
  void blocksSpreadByPushPullAndStateTransferAlone(String strategy) {
    spreadBlocks(strategy, /* extendsBlocks= */ false);

    assertThat(carriers)
        .containsExactlyInAnyOrder(
            Content.DataMessage.class, Content.DataUpdate.class, Content.RemoteStateResponse.class);
    assertThat(extensionsSeen).isEmpty();
  }

  @Test
  @Tag("slow")
  void sameRunUsesEveryExtensionByDefault() {
    spreadBlocks("prefix-tree", /* extendsBlocks= */ true);

    assertThat(extensionsSeen).containsExactly("compression", "lazy push", "parts");
  }

  /** One node misses a few blocks, which it pulls, and then too many to pull. */
  private void spreadBlocks(String strategy, boolean extendsBlocks) {
    for (int i = 0; i < 5; i++) {
      SimulatedNode node = simulation.add("peer" + i, ORG1);
      node.configure(Networks.pushing(PushSettings.defaults().withStrategy(strategy)));
      node.configureFeatures(settings -> settings.extendsBlocks = extendsBlocks);
      node.start();
      nodes.stream().findFirst().ifPresent(first -> simulation.bootstrap(node, first));
      nodes.add(node);
    }
    SimulatedChannel.form(simulation, nodes, Duration.ofSeconds(30));
    simulation.run(Duration.ofSeconds(15));
    simulation.listen(this);

    publish(1, 2);
    awaitBlocks(2);
    publishWithoutLastNode(3, 4);
    publishWithoutLastNode(5, 120);
  }

  private void publishWithoutLastNode(long first, long last) {
    Networks.isolate(simulation, nodes.getLast());
    publish(first, last);
    simulation.run(Duration.ofSeconds(3));
    simulation.network().rejoinAll();
    nodes.getFirst().command(new Command.UpdateLedgerHeight(CHANNEL, last + 1));
    awaitBlocks(last);
  }

  private void publish(long first, long last) {
    for (long number = first; number <= last; number++) {
      Bytes data = Bytes.wrap(new byte[number <= 6 ? LARGE : 100]);
      Payload block =
          new Payload(number, simulation.authority().newBlock(CHANNEL, number, data), List.of());
      nodes
          .getFirst()
          .command(new Command.Gossip(BlockMessages.encode(simulation.codec(), CHANNEL, block)));
    }
  }

  private void awaitBlocks(long last) {
    List<Long> expected = LongStream.rangeClosed(1, last).boxed().toList();
    for (SimulatedNode node : nodes.subList(1, nodes.size())) {
      simulation.runUntil(() -> blocksAt(node).size() >= last, Duration.ofMinutes(1));
      assertThat(blocksAt(node)).containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @Override
  public void sent(SentMessage sent) {
    if (BlockParts.isPartMessage(sent.message().message())) {
      extensionsSeen.add("parts");
    } else if (sent.content() instanceof Content.Pull pull && pull.nonce() == 0) {
      extensionsSeen.add("lazy push");
    } else if (!BlockMessages.blocksIn(simulation.codec(), sent.envelope()).isEmpty()) {
      carriers.add(sent.content().getClass());
    }
    if (sent.content() instanceof Content.RemoteStateResponse range
        && range.payloads().stream().anyMatch(BlockCompression::isCompressed)) {
      extensionsSeen.add("compression");
    }
  }
}
