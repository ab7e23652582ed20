// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static dev.hearsay.testkit.commit.CommittingNetwork.ORG2;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.MixedNetwork.Followed;
import dev.hearsay.testkit.condition.Loss;
import dev.hearsay.testkit.condition.Probability;
import dev.hearsay.testkit.memory.Traffic;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.CpuCost;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
  private final Map<SimulatedCommitter, Followed> twins = new LinkedHashMap<>();
  private final List<Duration> delays = new ArrayList<>();
  private final Map<Rejection, Integer> rejections = new EnumMap<>(Rejection.class);
  private Consumer<SimulatedNode> setup = node -> {};
  private long unmeasuredBytes;
  private @Nullable MixedNetwork mixed;

  RecoveryRun(SimulationSettings settings) {
    network = new CommittingNetwork(false, settings, this);
    simulation = network.simulation;
    simulation.keepNoHistory();
    simulation.listen(
        new SimulationListener() {
          @Override
          public void emitted(SimulatedNode node, GossipEvent event) {
            if (event instanceof GossipEvent.Rejected rejected) {
              rejections.merge(rejected.reason(), 1, Integer::sum);
            }
          }
        });
  }

  // ---- nodes

  /**
   * Gives each node a twin that follows the channel under its invariants. A twin starts, crashes
   * and freezes with its node, and has the conditions that apply everywhere.
   */
  RecoveryRun withTwins() {
    mixed = new MixedNetwork(network);
    return this;
  }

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

  /** Starts a follower with a heap of 128 MiB. */
  RecoveryRun smallPod() {
    SimulatedCommitter small = network.add(nextName(), ORG1);
    small.node().configure(new HeapLimits(128 << 20).applyTo(NodeSettings.defaults()));
    start(small);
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
    if (mixed != null) {
      Followed twin = mixed.addFollowed("twin" + twins.size(), node.node().org());
      setup.accept(twin.node());
      twin.start();
      twins.put(node, twin);
    }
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
    twins.values().forEach(twin -> change.accept(twin.node()));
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
    return heap(8);
  }

  RecoveryRun heap(int mebibytes) {
    return everywhere(
        node -> node.configure(new HeapLimits(mebibytes << 20).applyTo(NodeSettings.defaults())));
  }

  RecoveryRun megabits(int rate) {
    return everywhere(node -> simulation.limitUplink(node, (long) rate * BYTES_PER_MEGABIT));
  }

  RecoveryRun megabitsAt(int index, int rate) {
    simulation.limitUplink(node(index).node(), (long) rate * BYTES_PER_MEGABIT);
    return this;
  }

  /** Limits all nodes to a rate at which they can receive and send, in megabytes per second. */
  RecoveryRun cpuMegabytes(int rate) {
    return everywhere(node -> node.limitCpu(cpuFor(rate)));
  }

  RecoveryRun cpuMegabytesAt(int index, int rate) {
    node(index).node().limitCpu(cpuFor(rate));
    return this;
  }

  /** Assumes that handling a message costs as much as 20 KB of payload. */
  private static CpuCost cpuFor(int megabytesPerSecond) {
    Duration perMegabyte = Duration.ofSeconds(1).dividedBy(megabytesPerSecond);
    return new CpuCost(perMegabyte.dividedBy(50), perMegabyte);
  }

  /** Pauses each node about once per second for up to 200 ms, as a garbage collector does. */
  RecoveryRun collectingGarbage() {
    Randomness randomness = simulation.randomness("pauses");
    nodes.forEach(each -> planPause(each.node(), randomness));
    return this;
  }

  private void planPause(SimulatedNode node, Randomness randomness) {
    simulation.plan(
        Duration.ofMillis(500 + randomness.nextInt(1_500)),
        () -> {
          simulation.plan(Duration.ofMillis(50 + randomness.nextInt(150)), node.pause());
          planPause(node, randomness);
        });
  }

  /** Sets the write rate, in megabytes per second, of the nodes that start from now on. */
  RecoveryRun diskMegabytes(int rate) {
    network.writeKibibyte = Duration.ofSeconds(1).dividedBy(rate * 1_000_000L / 1_024);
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
      Bytes block =
          simulation.authority().newBlock(name, number, BlockContent.random(500_000).data(number));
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
      var _ =
          each.node().discardOutbound(sent -> isDropped.test(simulation.decode(sent).content()));
    }
    return this;
  }

  /** Starts a fault that ends after the given time, and does not wait for it. */
  RecoveryRun fail(SimulatedCommitter node, LeaderFailure failure, int seconds) {
    Duration length = Duration.ofSeconds(seconds);
    readyAt.put(node, simulation.elapsed().plus(length));
    simulation.plan(length, failure.inject(node, length, process -> crash(node)));
    Followed twin = twins.get(node);
    if (twin != null) {
      fail(twin, failure, length);
    }
    return this;
  }

  private void fail(Followed twin, LeaderFailure failure, Duration length) {
    switch (failure) {
      case DEAD -> {
        twin.member.kill();
        simulation.plan(length, twin::start);
      }
      case FROZEN -> simulation.plan(length, twin.node().pause());
      case HUNG_DISK -> twin.member.run().loop().block(length);
      default -> {} // The other failures concern the orderers.
    }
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
    rejections.clear();
    unmeasuredBytes += bytesSent();
    return this;
  }

  /** Runs until every node has every block. */
  RecoveryRun finish() {
    nodes.forEach(network::awaitHeight);
    if (mixed != null) {
      mixed.awaitComplete(Duration.ofMinutes(3));
    }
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

  /** Returns how often the nodes rejected or dropped something, by reason. */
  Map<Rejection, Integer> rejections() {
    return rejections;
  }

  long bytesSent() {
    return simulation.network().traffic().stream().mapToLong(Traffic::bytes).sum()
        - unmeasuredBytes;
  }
}
