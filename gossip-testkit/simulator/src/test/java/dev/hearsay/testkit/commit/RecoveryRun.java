// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;

import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.memory.Traffic;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One run of a {@link RecoveryScenario}. A block's delay at a node starts when the block is ordered
 * or, if that is later, when the node starts or its own fault ends. It ends when the node stores
 * the block.
 */
final class RecoveryRun implements CommitObserver {
  private static final int BYTES_PER_MEGABIT = 125_000;

  final CommittingNetwork network;
  final Simulation simulation;

  private final List<SimulatedCommitter> nodes = new ArrayList<>();
  private final Map<Long, Duration> orderedAt = new HashMap<>();
  private final Map<SimulatedCommitter, Duration> readyAt = new HashMap<>();
  private final List<Duration> delays = new ArrayList<>();
  private Consumer<SimulatedNode> setup = node -> {};
  private long unmeasuredBytes;

  RecoveryRun(SimulationSettings settings) {
    network = new CommittingNetwork(false, settings, this);
    simulation = network.simulation;
    simulation.keepNoHistory();
  }

  // ---- nodes

  /** Starts a static leader and its followers, and lets them find each other. */
  RecoveryRun nodes(int count) {
    start(network.add("leader1", ORG1));
    // The pause between two blocks tells the leader that it has caught up with its orderer.
    return join(count - 1).seconds(3).blocks(2, 100, 500).settle();
  }

  /** Starts nodes that elect their leader. */
  RecoveryRun candidates(int count) {
    for (int i = 0; i < count; i++) {
      start(network.add(nextName(), ORG1, Leadership.ELECTED));
    }
    network.await(() -> nodes.stream().anyMatch(SimulatedCommitter::isLeader));
    return settle();
  }

  RecoveryRun otherOrganization() {
    start(network.add("leader2", ORG2));
    return settle();
  }

  /** Starts followers with the genesis block. */
  RecoveryRun join(int count) {
    for (int i = 0; i < count; i++) {
      start(network.add(nextName(), ORG1));
    }
    return this;
  }

  /** Starts a follower with the latest configuration block, and waits for its backfill. */
  RecoveryRun backfill() {
    SimulatedCommitter late = network.add(nextName(), ORG1);
    late.replaceDisk();
    start(late);
    network.awaitWholeChain(late);
    return this;
  }

  private String nextName() {
    return "peer" + nodes.size();
  }

  private void start(SimulatedCommitter node) {
    setup.accept(node.node());
    nodes.add(network.start(node));
    readyAt.put(node, simulation.elapsed());
  }

  SimulatedCommitter node(int index) {
    return nodes.get(index);
  }

  SimulatedCommitter leader() {
    return nodes.stream().filter(SimulatedCommitter::isLeader).findFirst().orElseThrow();
  }

  // ---- conditions

  /** Applies a change to all current and future nodes. */
  RecoveryRun everywhere(Consumer<SimulatedNode> change) {
    nodes.forEach(node -> change.accept(node.node()));
    setup = setup.andThen(change);
    return this;
  }

  /** Sets the strategy of the nodes that start from now on. */
  RecoveryRun strategy(String name) {
    NodeSettings settings =
        NodeSettings.defaults().with(PushSettings.defaults().withStrategy(name));
    return everywhere(node -> node.configure(settings));
  }

  RecoveryRun smallHeap() {
    return everywhere(
        node -> node.configure(new HeapLimits(8 << 20).applyTo(NodeSettings.defaults())));
  }

  RecoveryRun megabits(int rate) {
    return everywhere(node -> simulation.limitUplink(node, (long) rate * BYTES_PER_MEGABIT));
  }

  RecoveryRun megabitsAt(int index, int rate) {
    simulation.limitUplink(node(index).node(), (long) rate * BYTES_PER_MEGABIT);
    return this;
  }

  /** Joins the first nodes to another channel, which then carries large blocks for ten seconds. */
  RecoveryRun busySecondChannel(int members) {
    ChannelId name = ChannelId.of("busy");
    List<Organization> orgs = List.of(new Organization(ORG1, Bytes.EMPTY, List.of(), List.of()));
    Command join = new Command.JoinChannel(new ChannelConfig(name, 1, orgs, orgs));
    nodes.subList(0, members).forEach(member -> member.node().command(join));
    settle();
    for (int number = 0; number < 10; number++) {
      Bytes block = simulation.authority().newBlock(name, number, BlockContent.of(number, 500_000));
      Command publish = simulation.gossip(name, number, block);
      simulation.plan(Duration.ofSeconds(number), () -> node(1).node().command(publish));
    }
    return this;
  }

  RecoveryRun withoutProgress() {
    return everywhere(SimulatedNode::hideProgress);
  }

  RecoveryRun lossPercent(int percent) {
    Probability probability = new Probability(simulation.randomness("loss"), 10 * percent);
    simulation.network().imposeEverywhere(() -> new Loss(probability), () -> {});
    return this;
  }

  /** Makes the first nodes drop the messages of one kind that they would send. */
  RecoveryRun withholding(int count, Predicate<Content> isDropped) {
    for (SimulatedCommitter each : nodes.subList(0, count)) {
      var ignored =
          each.node().discardOutbound(sent -> isDropped.test(simulation.decode(sent).content()));
    }
    return this;
  }

  /** Starts a fault that ends after the given time, and does not wait for it. */
  RecoveryRun fail(SimulatedCommitter node, LeaderFailure failure, int seconds) {
    Duration length = Duration.ofSeconds(seconds);
    readyAt.put(node, simulation.elapsed().plus(length));
    simulation.plan(length, failure.inject(node, length, process -> crash(node)));
    return this;
  }

  private Runnable crash(SimulatedCommitter node) {
    node.node().kill();
    return () -> network.start(node);
  }

  // ---- blocks

  /** Orders blocks at a fixed interval. */
  RecoveryRun blocks(int count, int bytes, int intervalMillis) {
    for (int i = 0; i < count; i++) {
      network.order(1, bytes);
      orderedAt.put(network.chain.newest(), simulation.elapsed());
      simulation.run(Duration.ofMillis(intervalMillis));
    }
    return this;
  }

  /** Orders blocks and a configuration update, and does not measure their delivery. */
  RecoveryRun history(int count, int bytes) {
    network.order(count, bytes);
    network.order(OrderedChain.Kind.ANCHOR_PEERS);
    return settle();
  }

  RecoveryRun seconds(int seconds) {
    simulation.run(Duration.ofSeconds(seconds));
    return this;
  }

  // ---- measurement

  private RecoveryRun settle() {
    finish().seconds(10);
    delays.clear();
    unmeasuredBytes += bytesSent();
    return this;
  }

  /** Runs until every node has every block. */
  RecoveryRun finish() {
    nodes.forEach(network::awaitHeight);
    return this;
  }

  @Override
  public void committed(SimulatedCommitter at, long number) {
    Duration since =
        Collections.max(
            List.of(
                orderedAt.getOrDefault(number, Duration.ZERO),
                readyAt.getOrDefault(at, Duration.ZERO)));
    if (!at.isLeader() && simulation.elapsed().compareTo(since) >= 0) {
      delays.add(simulation.elapsed().minus(since));
    }
  }

  @Override
  public void backfilled(SimulatedCommitter at, long number) {
    committed(at, number);
  }

  List<Duration> delays() {
    return delays;
  }

  long bytesSent() {
    return simulation.network().traffic().stream().mapToLong(Traffic::bytes).sum()
        - unmeasuredBytes;
  }
}
