// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.transcript;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.Output;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.testkit.commit.OrderedChain;
import dev.hearsay.testkit.commit.SimulatedCommitter;
import dev.hearsay.testkit.commit.SimulatedHost;
import dev.hearsay.testkit.memory.Access;
import dev.hearsay.testkit.memory.Imposed;
import dev.hearsay.testkit.memory.LinkCondition;
import dev.hearsay.testkit.memory.Passage;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.testkit.simulation.SimulationSettings;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Executes the commands of one transcript, as described in {@code docs/transcripts/README.md}. The
 * nodes belong to one organization and have the default settings. Every message takes 10 ms.
 */
final class Interpreter {

  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final Duration LATENCY = Duration.ofMillis(10);
  private static final int BLOCK_BYTES = 100;
  private static final HeapLimits HEAP = new HeapLimits(1L << 30);
  private static final SimulatedHost.Speed INSTANT =
      new SimulatedHost.Speed(Duration.ZERO, Duration.ZERO, Duration.ZERO);

  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final Pattern COUNT = Pattern.compile("[1-9]\\d{0,2}");
  private static final Pattern SECONDS = Pattern.compile("\\d{1,3}(\\.\\d{1,3})?s");

  private final Simulation simulation =
      new Simulation(
          new SimulationSettings(1, LATENCY, LATENCY, Duration.ZERO, NodeSettings.defaults()),
          new ProtobufCodec(),
          List.of(ORG));
  private final OrderedChain chain =
      new OrderedChain(
          simulation.authority(),
          ChannelId.of("mychannel"),
          Map.of(ORG, List.of(Simulation.externalEndpoint("A"))),
          /* omitsLast= */ false);
  private final Narrator narrator = new Narrator(simulation);
  private final Map<String, SimulatedCommitter> committers = new LinkedHashMap<>();
  private final List<Imposed> partitions = new ArrayList<>();

  Interpreter() {
    simulation.listen(narrator);
    simulation.listen(
        new SimulationListener() {
          @Override
          public void told(SimulatedNode node, Output output) {
            committerOf(node).ifPresent(committer -> committer.told(output));
          }

          @Override
          public void stopped(SimulatedNode node) {
            committerOf(node).ifPresent(SimulatedCommitter::stopped);
          }
        });
  }

  /**
   * Executes a command and returns its output.
   *
   * @throws IllegalArgumentException if the command is invalid
   */
  List<String> execute(String command) {
    List<String> words = SPACES.splitAsStream(command).toList();
    List<String> arguments = words.subList(1, words.size());
    switch (words.getFirst()) {
      case "start" -> start(arguments);
      case "join" -> join(arguments);
      case "order" -> order(only(arguments, "order COUNT"));
      case "kill" -> running(only(arguments, "kill NODE")).kill();
      case "freeze" -> running(only(arguments, "freeze NODE")).pause();
      case "isolate" -> isolate(running(only(arguments, "isolate NODE")));
      case "heal" -> heal(arguments);
      case "show" -> show(arguments);
      case "run" -> run(only(arguments, "run DURATION"));
      default ->
          throw new IllegalArgumentException(
              "unknown command '" + words.getFirst() + "'; see docs/transcripts/README.md");
    }
    return narrator.takeLines();
  }

  private void start(List<String> arguments) {
    boolean hasBootstrap = arguments.size() == 3 && arguments.get(1).equals("bootstrap");
    require(arguments.size() == 1 || hasBootstrap, "usage: start NODE [bootstrap NODE]");
    SimulatedNode node = simulation.add(arguments.getFirst(), ORG);
    node.start();
    if (hasBootstrap) {
      simulation.bootstrap(node, simulation.node(arguments.getLast()));
    }
  }

  private void join(List<String> arguments) {
    String usage = "usage: join NODE... as leader|follower|candidate";
    int as = arguments.size() - 2;
    require(as > 0 && arguments.get(as).equals("as"), usage);
    Leadership leadership =
        switch (arguments.getLast()) {
          case "leader" -> Leadership.STATIC;
          case "follower" -> Leadership.NONE;
          case "candidate" -> Leadership.ELECTED;
          default -> throw new IllegalArgumentException(usage);
        };
    for (String name : arguments.subList(0, as)) {
      require(!committers.containsKey(name), name + " has already joined the channel");
      SimulatedHost host = new SimulatedHost(running(name), HEAP, INSTANT);
      SimulatedCommitter committer =
          new SimulatedCommitter(simulation, host, chain, leadership, narrator);
      committers.put(name, committer);
      committer.start();
    }
  }

  private void order(String count) {
    require(COUNT.matcher(count).matches(), "'" + count + "' is not a number from 1 to 999");
    for (int left = Integer.parseInt(count); left > 0; left--) {
      chain.add(OrderedChain.Kind.TRANSACTIONS, BlockContent.random(BLOCK_BYTES));
    }
    committers.values().forEach(SimulatedCommitter::ordered);
  }

  private void isolate(SimulatedNode node) {
    for (SimulatedNode other : simulation.nodes()) {
      if (!other.equals(node)) {
        dropEverything(node.name(), other.name());
        dropEverything(other.name(), node.name());
      }
    }
  }

  private void dropEverything(String from, String to) {
    partitions.add(simulation.network().impose(from, to, new Partition(), () -> {}));
  }

  private void heal(List<String> arguments) {
    require(arguments.isEmpty(), "usage: heal");
    partitions.forEach(Imposed::lift);
    partitions.clear();
  }

  private void show(List<String> topics) {
    require(!topics.isEmpty(), "usage: show TOPIC...|nothing");
    narrator.show(topics.equals(List.of("nothing")) ? List.of() : topics);
  }

  /** Advances time. Leadership is checked after every event, because no listener reports it. */
  private void run(String seconds) {
    require(SECONDS.matcher(seconds).matches(), "'" + seconds + "' is not a duration like 0.5s");
    Duration duration = Duration.parse("PT" + seconds);
    AtomicBoolean isOver = new AtomicBoolean();
    simulation.plan(duration, () -> isOver.set(true));
    simulation.runUntil(
        () -> {
          committers.values().forEach(narrator::checkLeadership);
          return isOver.get();
        },
        duration);
  }

  private SimulatedNode running(String name) {
    SimulatedNode node = simulation.node(name);
    require(node.isRunning(), name + " has been killed");
    return node;
  }

  private Optional<SimulatedCommitter> committerOf(SimulatedNode node) {
    return Optional.ofNullable(committers.get(node.name()));
  }

  private static String only(List<String> arguments, String usage) {
    require(arguments.size() == 1, "usage: " + usage);
    return arguments.getFirst();
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }

  /** Silently drops everything in one direction, and tells the narrator about each message. */
  private final class Partition implements LinkCondition {
    @Override
    public List<Passage> pass(Passage passage) {
      narrator.lost();
      return List.of();
    }

    @Override
    public Access access() {
      return Access.SILENT;
    }
  }
}
