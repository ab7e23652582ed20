// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.DeathCause;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ends nodes while their last heartbeats are still spreading, and checks how soon the other nodes
 * unlist them for good. {@link CutLinkSweepTest} checks the cost for live members.
 */
final class MemberExitSweepTest {
  private static final Duration WITH_LINK = Duration.ofSeconds(10);

  /** Other nodes may need the whole timeout, which restarts if they fetch a late heartbeat. */
  private static final Duration WITHOUT_LINK = Duration.ofSeconds(40);

  private static final int STEP_MILLIS = 100;

  /** What makes the nodes send a heartbeat. */
  enum Trigger {
    /** The first of the nodes pushes its periodic heartbeat. The others are at any phase. */
    INTERVAL,
    METADATA,
    JOIN,
    /** A new node bootstraps from the nodes, which sign a heartbeat for their responses. */
    REQUEST
  }

  enum Exit {
    CLOSE,
    KILL,
    /** The node is killed, and its address then drops all packets, like that of a deleted pod. */
    VANISH
  }

  record Cell(int size, int exits, Trigger trigger, Exit exit, int delayMillis) {
    long seed() {
      return toString().hashCode();
    }
  }

  static List<Cell> samples() {
    return List.of(
        new Cell(6, 1, Trigger.INTERVAL, Exit.KILL, 20),
        new Cell(6, 2, Trigger.METADATA, Exit.KILL, 320),
        new Cell(6, 2, Trigger.JOIN, Exit.KILL, 320),
        new Cell(6, 1, Trigger.REQUEST, Exit.CLOSE, 500),
        new Cell(6, 2, Trigger.METADATA, Exit.VANISH, 320),
        new Cell(16, 1, Trigger.METADATA, Exit.CLOSE, 200));
  }

  static List<Cell> grid() {
    List<Cell> cells = new ArrayList<>();
    for (int size : new int[] {6, 16, 40}) {
      for (int exits : new int[] {1, size * 2 / 5}) {
        for (Trigger trigger : Trigger.values()) {
          for (int delay = 0; delay <= 1_000; delay += STEP_MILLIS) {
            cells.add(new Cell(size, exits, trigger, Exit.CLOSE, delay));
            cells.add(new Cell(size, exits, trigger, Exit.KILL, delay + STEP_MILLIS / 5));
          }
          for (int delay : new int[] {20, 320, 720}) {
            cells.add(new Cell(size, exits, trigger, Exit.VANISH, delay));
          }
        }
      }
    }
    return cells;
  }

  @ParameterizedTest
  @MethodSource("samples")
  void sampleKeepsTheBounds(Cell cell) {
    assertBounds(cell);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("grid")
  void everyCellKeepsTheBounds(Cell cell) {
    assertBounds(cell);
  }

  @Tag("nightly")
  @ParameterizedTest
  @EnumSource(names = {"INTERVAL", "METADATA"})
  void amongAHundredNodesAFewSendersAreLate(Trigger trigger) {
    Result result = measure(new Cell(100, 40, trigger, Exit.KILL, 320));
    assertThat(result.ofAll()).isLessThanOrEqualTo(WITHOUT_LINK);
    assertThat(result.sendersOver(WITH_LINK)).isLessThan(result.ofSenders().size() * 5L / 100);
  }

  /** A restarted member's heartbeat is never ignored, even if it arrives after the next crash. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {50, 150, 300, 600})
  void memberThatCrashesRightAfterARestartMayStayUntilTheTimeout(int uptimeMillis) {
    StaggeredNetwork network = new StaggeredNetwork(uptimeMillis);
    network.growTo(16);
    SimulatedNode member = network.nodes.getLast();
    network.kill(member);
    network.simulation.run(Duration.ofSeconds(2));
    member.start();
    network.simulation.bootstrap(member, network.nodes.getFirst());
    network.simulation.run(Duration.ofMillis(uptimeMillis));

    member.kill();

    Duration listed = network.timeUntil(() -> Networks.seeEachOther(network.nodes));
    assertThat(listed).isPositive().isLessThanOrEqualTo(WITHOUT_LINK);
  }

  /**
   * How long the exited members remained listed.
   *
   * @param ofAll the time until no node listed any of them
   * @param ofSenders the time at each node that had been sending to one of them
   */
  record Result(Duration ofAll, List<Duration> ofSenders, int revivals) {
    long sendersOver(Duration bound) {
      return ofSenders.stream().filter(time -> time.compareTo(bound) > 0).count();
    }
  }

  static Result measure(Cell cell) {
    return new Run(cell).measure();
  }

  private static void assertBounds(Cell cell) {
    Result result = measure(cell);

    assertThat(result.ofAll()).isLessThanOrEqualTo(WITHOUT_LINK);
    // Nodes without a link keep listing the member, and two of its heartbeats in a row revive it.
    // That is a documented limit, which only the largest networks show.
    int late = cell.size() < 40 ? 0 : Math.ceilDiv(result.ofSenders().size(), 100);
    assertThat(result.sendersOver(WITH_LINK)).isLessThanOrEqualTo(late);
  }

  private static final class Run implements SimulationListener {
    private record Pair(String observer, PkiId member) {}

    private final Cell cell;
    private final StaggeredNetwork network;
    private final Map<Pair, Duration> lastDeaths = new HashMap<>();
    private final Set<Pair> senders = new HashSet<>();
    private PkiId lastPusher = PkiId.NONE;
    private int revivals;

    Run(Cell cell) {
      this.cell = cell;
      this.network = new StaggeredNetwork(cell.seed());
    }

    Result measure() {
      Simulation simulation = network.simulation;
      simulation.listen(this);
      network.growTo(cell.trigger() == Trigger.JOIN ? cell.size() - cell.exits() : cell.size());
      network.runUpTo(5_000);
      lastPusher = PkiId.NONE;
      List<SimulatedNode> leaving = triggerHeartbeats();
      simulation.run(Duration.ofMillis(cell.delayMillis()));

      Duration exited = simulation.elapsed();
      List<Pair> linked = leaving.stream().flatMap(this::linksOf).toList();
      leaving.forEach(
          switch (cell.exit()) {
            case CLOSE -> network::close;
            case KILL -> network::kill;
            case VANISH -> network::vanish;
          });
      simulation.run(WITH_LINK);
      Duration rest = network.timeUntil(() -> Networks.seeEachOther(network.nodes));

      List<Duration> ofSenders =
          linked.stream().map(pair -> lastDeaths.getOrDefault(pair, exited).minus(exited)).toList();
      return new Result(WITH_LINK.plus(rest), ofSenders, revivals);
    }

    /**
     * Returns the nodes that have a link to a member. A node that has only replied on its link does
     * not count, because it has no endpoint to redial.
     */
    private Stream<Pair> linksOf(SimulatedNode member) {
      return network.simulation.network().neighbours(member.name()).stream()
          .map(name -> new Pair(name, member.pkiId()))
          .filter(senders::contains);
    }

    private List<SimulatedNode> triggerHeartbeats() {
      while (network.nodes.size() < cell.size()) {
        network.join();
      }
      List<SimulatedNode> leaving =
          List.copyOf(network.nodes.subList(cell.size() - cell.exits(), cell.size()));
      switch (cell.trigger()) {
        case JOIN -> {}
        case INTERVAL -> {
          PkiId first = leaving.getFirst().pkiId();
          assertThat(network.simulation.runUntil(() -> lastPusher.equals(first), WITH_LINK))
              .isPresent();
        }
        case METADATA ->
            leaving.forEach(
                node -> node.command(new Command.UpdateMetadata(Bytes.utf8("draining"))));
        case REQUEST -> {
          SimulatedNode newcomer = network.join();
          leaving.forEach(node -> network.simulation.bootstrap(newcomer, node));
        }
      }
      return leaving;
    }

    @Override
    public void sent(SentMessage message) {
      if (message.content() instanceof Content.AliveMessage
          || message.content() instanceof Content.MembershipRequest) {
        senders.add(
            new Pair(message.sender().name(), network.simulation.node(message.receiver()).pkiId()));
      }
      if (message.content() instanceof Content.AliveMessage alive
          && alive.author().equals(message.sender().pkiId())) {
        lastPusher = alive.author();
      }
    }

    @Override
    public void emitted(SimulatedNode node, GossipEvent event) {
      if (event instanceof GossipEvent.MemberDead dead && dead.cause() != DeathCause.REPORTED) {
        lastDeaths.put(new Pair(node.name(), dead.peer()), network.simulation.elapsed());
      } else if (event instanceof GossipEvent.MemberAlive alive
          && lastDeaths.containsKey(new Pair(node.name(), alive.peer()))) {
        revivals++;
      }
    }
  }
}
