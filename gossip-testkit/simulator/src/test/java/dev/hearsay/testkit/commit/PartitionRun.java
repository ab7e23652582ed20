// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.condition.Blackhole;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Organizations that elect their leaders are split in two for a while. */
final class PartitionRun implements SimulationListener {
  private static final Duration TICK = Duration.ofMillis(50);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The nodes on one side of the partition. */
  enum Shape {
    FOLLOWER,
    LEADER,
    /** Every other node of each organization. */
    HALVES,
    /** The first third of the nodes, which is the first of three organizations. */
    THIRD
  }

  enum Fault {
    /** Connections are reset, and new ones are refused. */
    RESET,
    /** Connections stay open, and all packets are dropped. */
    DROP
  }

  record Cell(int size, int orgs, Shape shape, Fault fault, int seconds, int trial) {}

  /**
   * What happened after the partition had healed.
   *
   * @param contact the time until a message first crossed the partition
   * @param merge the time from then until the last member returned
   * @param extraLeaders how many more nodes were elected during or after the partition
   * @param leaders the number of leaders at the end
   */
  record Result(Duration contact, Duration merge, int extraLeaders, long leaders) {}

  private final Cell cell;
  private final CommittingNetwork network;
  private final Simulation simulation;
  private final List<OrgId> orgs;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final List<SimulatedCommitter> committers = new ArrayList<>();

  /** Every node that has led since the partition began. */
  private final Set<String> leaders = new HashSet<>();

  private final Set<String> side = new HashSet<>();
  private boolean isHealed;
  private @Nullable Duration firstContact;
  private Duration lastReturn = Duration.ZERO;

  private PartitionRun(Cell cell) {
    this.cell = cell;
    this.orgs = IntStream.rangeClosed(1, 3).mapToObj(i -> new OrgId("Org" + i + "MSP")).toList();
    Duration milli = Duration.ofMillis(1);
    SimulationSettings lan =
        new SimulationSettings(
            cell.toString().hashCode(),
            milli,
            Duration.ofMillis(5),
            milli,
            NodeSettings.defaults());
    this.network = new CommittingNetwork(orgs, false, lan, new CommitObserver() {});
    this.simulation = network.simulation;
  }

  static Result of(Cell cell) {
    return new PartitionRun(cell).run();
  }

  private Result run() {
    simulation.keepNoHistory();
    simulation.listen(this);
    startNodes();
    List<Runnable> repairs = split();
    runFor(cell.seconds());
    repairs.forEach(Runnable::run);
    isHealed = true;
    Duration healed = simulation.elapsed();

    await(() -> firstContact != null && isMerged());
    runFor(15); // Timeouts and elections may still be running.
    await(this::isMerged);
    Duration contact = Objects.requireNonNull(firstContact);
    Duration merge = Collections.max(List.of(lastReturn, contact)).minus(contact);
    return new Result(
        contact.minus(healed), merge, leaders.size() - cell.orgs(), currentLeaders().size());
  }

  /** Staggered starts keep the nodes' timers out of phase. */
  private void startNodes() {
    Randomness randomness = simulation.randomness("trials");
    int perOrg = cell.size() / cell.orgs();
    for (int i = 0; i < cell.size(); i++) {
      int org = i / perOrg;
      boolean isAnchor = i % perOrg == 0;
      SimulatedCommitter next =
          network.add(
              isAnchor ? "leader" + (org + 1) : "node" + i, orgs.get(org), Leadership.ELECTED);
      next.node().start();
      if (!isAnchor) {
        simulation.bootstrap(next.node(), nodes.get(org * perOrg));
      }
      next.start();
      nodes.add(next.node());
      committers.add(next);
      simulation.run(Duration.ofMillis(randomness.nextInt(300)));
    }
    simulation.run(Duration.ofMillis(20_000L + randomness.nextInt(25_000)));
    await(() -> isMerged() && currentLeaders().size() == cell.orgs());
    leaders.clear();
    leaders.addAll(currentLeaders());
  }

  private List<Runnable> split() {
    List<String> names = nodes.stream().map(SimulatedNode::name).toList();
    Stream<String> chosen =
        switch (cell.shape()) {
          case FOLLOWER ->
              names.reversed().stream().filter(name -> !leaders.contains(name)).limit(1);
          case LEADER -> names.stream().filter(leaders::contains).limit(1);
          case HALVES -> names.stream().filter(name -> names.indexOf(name) % 2 == 0);
          case THIRD -> names.stream().limit(cell.size() / 3);
        };
    chosen.forEach(side::add);
    List<Runnable> repairs = new ArrayList<>();
    for (String one : names) {
      for (String other : names) {
        if (side.contains(one) != side.contains(other)) {
          repairs.add(cut(one, other));
        }
      }
    }
    return repairs;
  }

  private Runnable cut(String from, String to) {
    if (cell.fault() == Fault.DROP) {
      return simulation.network().impose(from, to, new Blackhole(), () -> {})::lift;
    }
    simulation.network().separate(from, to);
    return () -> simulation.network().rejoin(from, to);
  }

  private boolean isMerged() {
    return nodes.stream().allMatch(node -> node.view().alive().size() == nodes.size() - 1);
  }

  private List<String> currentLeaders() {
    return committers.stream()
        .filter(SimulatedCommitter::isLeader)
        .map(leader -> leader.node().name())
        .toList();
  }

  private void runFor(int seconds) {
    Duration end = simulation.elapsed().plusSeconds(seconds);
    await(() -> simulation.elapsed().compareTo(end) >= 0);
  }

  private void await(BooleanSupplier condition) {
    for (Duration waited = Duration.ZERO; !condition.getAsBoolean(); waited = waited.plus(TICK)) {
      assertThat(waited).isLessThan(LIMIT);
      simulation.run(TICK);
      leaders.addAll(currentLeaders());
    }
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    switch (event) {
      case GossipEvent.MessageReceived received when isHealed && firstContact == null -> {
        String sender = simulation.ownerOf(received.peer()).orElseThrow().name();
        if (side.contains(sender) != side.contains(node.name())) {
          firstContact = simulation.elapsed();
        }
      }
      case GossipEvent.MemberAlive _ -> lastReturn = simulation.elapsed();
      default -> {}
    }
  }
}
