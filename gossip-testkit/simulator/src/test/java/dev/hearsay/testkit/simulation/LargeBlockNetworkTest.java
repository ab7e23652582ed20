// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockDelivered;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.parts.BlockParts;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One organization whose uplinks send one copy of a block in T = 0.8 s. */
@Tag("slow")
class LargeBlockNetworkTest {

  private static final Duration T = Duration.ofMillis(800);

  private final Simulation simulation =
      Networks.empty(
          new SimulationSettings(
              1,
              Duration.ofMillis(1),
              Duration.ofMillis(3),
              Duration.ofMillis(1),
              NodeSettings.defaults()));
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Map<String, Long> sentBytes = new HashMap<>();
  private final Set<String> sawParts = new HashSet<>();
  private final Map<Long, Set<SimulatedNode>> holders = new HashMap<>();
  private long newest;
  private int blockBytes = 500_000;

  private long bytesPerSecond() {
    return blockBytes * 1_000L / T.toMillis();
  }

  /** Starts one node for each strategy. The first node publishes, unless a test says otherwise. */
  private SimulatedChannel start(List<String> strategies) {
    for (String strategy : strategies) {
      SimulatedNode node = simulation.add("peer" + nodes.size(), ORG1);
      node.configure(Networks.pushing(PushSettings.defaults().withStrategy(strategy)));
      node.start();
      simulation.limitUplink(node, bytesPerSecond());
      nodes.stream().findFirst().ifPresent(first -> simulation.bootstrap(node, first));
      nodes.add(node);
    }
    SimulatedChannel channel = SimulatedChannel.form(simulation, nodes, Duration.ofSeconds(30));
    simulation.run(Duration.ofSeconds(15));
    simulation.keepNoHistory();
    simulation.listen(new Observer());
    return channel;
  }

  private static List<String> times(int count, String strategy) {
    return Collections.nCopies(count, strategy);
  }

  private final class Observer implements SimulationListener {

    @Override
    public void sent(SentMessage sent) {
      if (Lane.of(sent.content()) == Lane.BLOCKS) {
        sentBytes.merge(sent.sender().name(), (long) sent.envelope().weight(), Long::sum);
      }
      if (BlockParts.isPartMessage(sent.message().message())) {
        sawParts.add(sent.receiver());
      }
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (event instanceof BlockDelivered block) {
        holders.computeIfAbsent(block.number(), number -> new HashSet<>()).add(node);
        simulation.plan(Duration.ZERO, () -> commit(node));
      }
    }
  }

  /** Reads what was delivered, and reports the height, as a ledger does. */
  private void commit(SimulatedNode node) {
    node.command(new Command.Unsubscribe(SimulatedChannel.SUBSCRIPTION));
    node.command(new Command.UpdateLedgerHeight(SimulatedChannel.CHANNEL, heightOf(node)));
  }

  private long heightOf(SimulatedNode node) {
    long height = 1;
    while (holders.getOrDefault(height, Set.of()).contains(node)) {
      height++;
    }
    return height;
  }

  private void publish(SimulatedChannel channel, List<SimulatedNode> publishers) {
    SignedMessage block = channel.block(++newest, blockBytes);
    publishers.forEach(publisher -> publisher.command(new Command.Gossip(block)));
  }

  /** Returns how many T it takes until these nodes have all blocks. */
  private double awaitAll(List<SimulatedNode> receivers) {
    Duration took =
        simulation
            .runUntil(
                () -> receivers.stream().allMatch(node -> heightOf(node) > newest),
                Duration.ofMinutes(3))
            .orElseThrow();
    return took.toNanos() / (double) T.toNanos();
  }

  private double spread(SimulatedChannel channel, List<SimulatedNode> receivers) {
    publish(channel, nodes.subList(0, 1));
    double time = awaitAll(receivers);
    simulation.run(T.multipliedBy(4));
    return time;
  }

  private double copiesPerReceiver() {
    long bytes = sentBytes.values().stream().mapToLong(Long::longValue).sum();
    return bytes / (double) blockBytes / newest / (nodes.size() - 1);
  }

  // ---- one bad relay

  enum BadRelay {
    CRASHED,
    FROZEN,
    WITHHOLDING,
    LYING,
    TEN_TIMES_SLOWER,
    THREE_TIMES_SLOWER,
    TWO_TIMES_SLOWER
  }

  private void damage(SimulatedNode relay, BadRelay how) {
    switch (how) {
      case CRASHED -> relay.kill();
      case FROZEN -> relay.pause();
      case WITHHOLDING -> relay.discardOutbound(envelope -> envelope.weight() > 4_000);
      case LYING ->
          nodes.forEach(to ->
              simulation.network().impose(relay.name(), to.name(), new FlippedBit(), () -> {}));
      case TEN_TIMES_SLOWER -> simulation.limitUplink(relay, bytesPerSecond() / 10);
      case THREE_TIMES_SLOWER -> simulation.limitUplink(relay, bytesPerSecond() / 3);
      case TWO_TIMES_SLOWER -> simulation.limitUplink(relay, bytesPerSecond() / 2);
    }
  }

  /** Changes one bit in the middle of each part. */
  private static final class FlippedBit implements LinkCondition {
    @Override
    public List<Passage> pass(Passage passage) {
      byte[] bytes = passage.envelope().payload().toArray();
      if (bytes.length < 4_000) {
        return List.of(passage);
      }
      bytes[bytes.length / 2] = (byte) (bytes[bytes.length / 2] ^ 1);
      return List.of(passage.replacedBy(Envelope.unsigned(Bytes.wrap(bytes))));
    }
  }

  @ParameterizedTest
  @EnumSource
  void oneBadRelayAmongEightNodesAtMostDoublesTheTime(BadRelay how) {
    oneBadRelayAtMostDoublesTheTime(8, how);
  }

  @ParameterizedTest
  @CsvSource({
    "3, FROZEN",
    "3, LYING",
    "4, WITHHOLDING",
    "16, WITHHOLDING",
    "16, THREE_TIMES_SLOWER"
  })
  void oneBadRelayAtMostDoublesTheTime(int size, BadRelay how) {
    SimulatedChannel channel = start(times(size, "prefix-tree"));
    spread(channel, nodes);
    double healthy = spread(channel, nodes);

    damage(nodes.getLast(), how);
    double first = spread(channel, nodes.subList(0, size - 1));
    double second = spread(channel, nodes.subList(0, size - 1));

    assertThat(healthy).isLessThan(1.35);
    assertThat(List.of(first, second)).allMatch(time -> time <= 2 * healthy);
  }

  // ---- several publishers

  @ParameterizedTest
  @ValueSource(ints = {2, 8})
  void severalPublishersCostNoMoreThanOne(int publishers) {
    SimulatedChannel channel = start(times(8, "prefix-tree"));

    for (int block = 0; block < 3; block++) {
      publish(channel, nodes.subList(0, publishers));
      assertThat(awaitAll(nodes)).isLessThan(1.6);
      simulation.run(T.multipliedBy(2));
    }

    assertThat(copiesPerReceiver()).isLessThan(1.1);
  }

  // ---- mixed organizations

  /** The second strategy sends what a Fabric peer or an older node sends, and asks for no parts. */
  @ParameterizedTest
  @CsvSource({
    "prefix-tree, fabric-push",
    "prefix-tree, prefix-tree-whole",
    "fabric-push, fabric-push",
    "prefix-tree-whole, prefix-tree-whole"
  })
  void peersThatDoNotAcceptPartsNeverSeeOneAndGetWholeBlocks(String publisher, String other) {
    List<String> strategies = new ArrayList<>(List.of(publisher, other, other));
    strategies.addAll(times(5, "prefix-tree"));
    SimulatedChannel channel = start(strategies);

    IntStream.range(0, 6).forEach(block -> spread(channel, nodes));

    assertThat(sawParts)
        .isSubsetOf(
            IntStream.range(0, 8)
                .filter(i -> strategies.get(i).equals("prefix-tree"))
                .mapToObj(i -> "peer" + i)
                .toList());
    assertThat(sawParts.isEmpty()).isEqualTo(publisher.equals("prefix-tree-whole"));
    assertThat(copiesPerReceiver()).isLessThan(3);
  }

  // ---- whole blocks

  @ParameterizedTest
  @CsvSource({"fabric-push, 3.1", "prefix-tree-whole, 1.1"})
  void wholeBlocksThatAreOnTheirWayAreNotFetchedAsWell(String strategy, double copies) {
    SimulatedChannel channel = start(times(8, strategy));
    IntStream.range(0, 6).forEach(block -> spread(channel, nodes));
    sentBytes.clear();

    IntStream.range(0, 6).forEach(block -> spread(channel, nodes));

    assertThat(2 * copiesPerReceiver()).isLessThan(copies);
  }

  /**
   * The publisher ignores backpressure, so its queues overflow. Fetched blocks are not forwarded,
   * so at worst it sends each block once to each member.
   */
  @ParameterizedTest
  @CsvSource({
    "prefix-tree, 8, 1.1",
    "prefix-tree-whole, 2, 1.1",
    "fabric-push, 2, 1.1",
    "fabric-push, 8, 7"
  })
  @Tag("nightly")
  void burstFarAboveCapacityIsCarriedAtCapacity(String strategy, int size, double timePerBlock) {
    blockBytes = 2_000_000;
    SimulatedChannel channel = start(times(size, strategy));

    IntStream.range(0, 24).forEach(block -> publish(channel, nodes.subList(0, 1)));

    // The first missing block is fetched only after a wait for its push.
    double time = (awaitAll(nodes) - 8) / newest;
    assertThat(time).isLessThan(timePerBlock);
  }
}
