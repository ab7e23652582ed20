// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Suppliers that get every block first, and readers in a second organization. Each node has a
 * ledger that commits blocks at once.
 */
final class SuppliersAndReaders implements SimulationListener {

  /** What was measured for one block. The delay is that of the last reader so far. */
  private static final class Block {
    private final Bytes bytes;
    private final Duration created;
    private Duration delay = Duration.ZERO;
    private int crossings;

    Block(Bytes bytes, Duration created) {
      this.bytes = bytes;
      this.created = created;
    }
  }

  final Simulation simulation;
  final List<SimulatedNode> suppliers = new ArrayList<>();

  /** The readers that are measured. Remove a reader when it fails. */
  final List<SimulatedNode> readers = new ArrayList<>();

  private final Random random;
  private final List<Block> chain = new ArrayList<>();
  private final Map<SimulatedNode, BitSet> ledgers = new HashMap<>();
  private String lastRequester = "";

  SuppliersAndReaders(long seed, int supplierCount, int readerCount, NodeSettings settings) {
    simulation = Networks.empty(seed);
    random = new Random(seed);
    chain.add(new Block(Bytes.EMPTY, Duration.ZERO));
    for (int index = 0; index < supplierCount + readerCount; index++) {
      List<SimulatedNode> group = index < supplierCount ? suppliers : readers;
      SimulatedNode node =
          simulation.add("peer" + index, index < supplierCount ? Networks.ORG1 : Networks.ORG2);
      node.configure(settings);
      node.start();
      node.serveBlocks(CHANNEL, number -> stored(node, number));
      ledgers.put(node, new BitSet());
      group.stream().findFirst().ifPresent(first -> simulation.bootstrap(node, first));
      group.add(node);
    }
    for (SimulatedNode node : simulation.nodes()) {
      node.command(
          new Command.JoinChannel(SimulatedChannel.config(simulation.nodes(), CHANNEL, 1)));
      node.command(new Command.UpdateLedgerHeight(CHANNEL, 1));
      simulation.run(Duration.ofMillis(random.nextInt(2_000))); // Real timers are out of phase.
    }
    simulation.run(Duration.ofSeconds(20));
    simulation.keepNoHistory();
    simulation.listen(this);
  }

  private Optional<Bytes> stored(SimulatedNode node, long number) {
    return number > 0 && number < heightOf(node)
        ? Optional.of(chain.get((int) number).bytes)
        : Optional.empty();
  }

  private BitSet ledgerOf(SimulatedNode node) {
    return Objects.requireNonNull(ledgers.get(node));
  }

  int heightOf(SimulatedNode node) {
    return ledgerOf(node).nextClearBit(1);
  }

  /** Returns the number of the next block. */
  int height() {
    return chain.size();
  }

  /** Gives the suppliers a new block that cannot be compressed, and returns its number. */
  int append(int size) {
    int number = height();
    byte[] data = new byte[size];
    random.nextBytes(data);
    Bytes block = simulation.authority().newBlock(CHANNEL, number, Bytes.wrap(data));
    chain.add(new Block(block, simulation.elapsed()));
    suppliers.forEach(supplier -> commit(supplier, number));
    return number;
  }

  /** Appends blocks, on average at the given interval. */
  void append(int count, int size, Duration interval) {
    for (int block = 0; block < count; block++) {
      append(size);
      simulation.run(interval.multipliedBy(90 + random.nextInt(21)).dividedBy(100));
    }
  }

  /** Lets a reader get a block from an orderer, and push it. */
  void push(SimulatedNode leader, int number) {
    leader.command(simulation.gossip(CHANNEL, number, chain.get(number).bytes));
    commit(leader, number);
  }

  /** Lets a reader get a block from an orderer, without block gossip. */
  void deliver(SimulatedNode leader, int number) {
    leader.command(new Command.OrdererDelivers(CHANNEL));
    commit(leader, number);
  }

  /** Adds a block to a ledger, of which the node learns only the height. */
  void commit(SimulatedNode node, int number) {
    int before = heightOf(node);
    ledgerOf(node).set(number);
    int height = heightOf(node);
    if (height > before) {
      simulation.plan(
          Duration.ZERO, () -> node.command(new Command.UpdateLedgerHeight(CHANNEL, height)));
    }
    if (readers.contains(node)) {
      chain.subList(before, height).forEach(b -> b.delay = simulation.elapsed().minus(b.created));
    }
  }

  /** Waits until every reader has every block. */
  void finish() {
    BooleanSupplier isLevel = () -> readers.stream().allMatch(each -> heightOf(each) == height());
    assertThat(simulation.runUntil(isLevel, Duration.ofMinutes(30))).isPresent();
  }

  /** Returns the reader that has most recently asked a supplier for blocks. */
  SimulatedNode fetcher() {
    return simulation.node(lastRequester);
  }

  /** Returns how often each block from the given number on has gone to the readers. */
  List<Integer> crossingsFrom(int number) {
    return IntStream.range(number, height()).mapToObj(each -> chain.get(each).crossings).toList();
  }

  /** Returns the delays of the blocks from the given number on, shortest first. */
  List<Duration> delaysFrom(int number) {
    return chain.subList(number, height()).stream().map(block -> block.delay).sorted().toList();
  }

  Duration medianDelayFrom(int number) {
    return delaysFrom(number).get((height() - number) / 2);
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.BlockDelivered block) {
      commit(node, (int) block.number());
    }
  }

  @Override
  public void sent(SentMessage message) {
    if (message.isWithinOrg()) {
      return;
    }
    if (message.content() instanceof Content.RemoteStateRequest) {
      lastRequester = message.sender().name();
    } else if (message.content() instanceof Content.RemoteStateResponse(var payloads)) {
      payloads.forEach(payload -> chain.get((int) payload.number()).crossings++);
    }
  }
}
