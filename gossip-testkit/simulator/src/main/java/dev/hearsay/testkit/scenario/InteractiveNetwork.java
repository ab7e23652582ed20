// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.trust.MessageSigner;
import dev.hearsay.testkit.adversary.ForgedSignatures;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/**
 * A simulated network that a user can change while it runs. It starts with eight nodes in one
 * organization and one channel.
 *
 * <p>Every action is recorded in a {@link Script}, and the same script produces the same run in
 * every JVM and in a browser. This class is not thread-safe.
 *
 * <p>The actions are:
 *
 * <ul>
 *   <li>{@code publish:NODE} makes the orderer send the next block to that node, and to one node in
 *       each other organization that it can reach.
 *   <li>{@code stop:NODE} kills a node's process, and {@code start:NODE} restarts it.
 *   <li>{@code pause:NODE} makes a node hang until {@code resume:NODE}. Its links stay open, but it
 *       sends nothing.
 *   <li>{@code cut:NODE,NODE} partitions the listed nodes from all others until {@code heal}.
 *   <li>{@code forge:NODE} makes another node send a heartbeat that impersonates the given node.
 * </ul>
 *
 * Every other action changes one of the {@link #settings()}. The setting {@code loss} is a
 * percentage, {@code bandwidth} is each node's uplink in Mbit/s (0 for no limit), and {@code size}
 * is the size of new blocks in KiB. Like Fabric peers, nodes restart when their own settings
 * change, and they keep their blocks.
 */
public final class InteractiveNetwork {

  /** The channel that all nodes join. */
  public static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private static final Duration SHORTEST_LATENCY = Duration.ofMillis(20);
  private static final Duration LONGEST_LATENCY = Duration.ofMillis(80);
  private static final int KIBIBYTE = 1_024;
  private static final long BYTES_PER_MEGABIT = 125_000;

  /** A limit cannot be removed from an uplink, so it is raised to a rate that no node reaches. */
  private static final long UNLIMITED_BYTES_PER_SECOND = 1_000_000_000_000L;

  private final long seed;
  private final Simulation simulation;
  private final ScenarioNodes nodes;
  private final ScenarioChannel channel;
  private final VariableLinks links;
  private final List<Script.Step> done = new ArrayList<>();
  private final Queue<Script.Step> planned;
  private final Set<String> cutOff = new TreeSet<>();

  /**
   * For each paused node, the action that resumes it. The action does nothing if the node has been
   * restarted since it was paused.
   */
  private final Map<String, Runnable> pauses = new HashMap<>();

  private NetworkRules rules = NetworkRules.DEFAULT;

  /**
   * Creates a network without starting its nodes. Add listeners to its simulation, then call {@link
   * #start()}.
   *
   * @param script the actions to perform automatically as time passes
   */
  public InteractiveNetwork(Script script, MessageCodec codec) {
    this.seed = script.seed();
    this.planned = new ArrayDeque<>(script.steps());
    this.simulation =
        new Simulation(
            new SimulationSettings(
                seed, SHORTEST_LATENCY, LONGEST_LATENCY, Duration.ofMillis(1), rules.node()),
            codec,
            ScenarioNodes.orgs(NetworkRules.MAX_ORGS));
    simulation.keepNoHistory();
    this.links = new VariableLinks(simulation.randomness("links"));
    simulation.network().imposeEverywhere(() -> links, () -> {});
    this.nodes = new ScenarioNodes(simulation);
    this.channel = new ScenarioChannel(simulation, CHANNEL, 1, List.of(), 0, false);
    simulation.listen(channel);
    addNodes();
  }

  /** Returns the underlying simulation. Callers must not modify it. */
  public Simulation simulation() {
    return simulation;
  }

  /**
   * Sets a callback for each message that will be lost. The callback runs after the listeners have
   * been notified that the message was transmitted.
   */
  public void onLoss(Runnable listener) {
    links.onLoss(listener);
  }

  /** Returns a script of the actions performed so far. */
  public Script script() {
    return new Script(seed, done);
  }

  /** Returns the number of script steps that have not run yet. */
  public int planned() {
    return planned.size();
  }

  /** Returns the names and values of all settings. */
  public Map<String, String> settings() {
    return rules.values();
  }

  /** Returns the nodes that are partitioned from all others. */
  public Set<String> cutOff() {
    return Set.copyOf(cutOff);
  }

  /** Returns the ledger height of each running node. */
  public Map<String, Long> heights() {
    Map<String, Long> heights = new LinkedHashMap<>();
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isRunning()) {
        heights.put(node.name(), channel.height(node));
      }
    }
    return heights;
  }

  /** Returns what each node currently knows about every other node. */
  public MembershipSnapshot membershipSnapshot() {
    return MembershipSnapshot.of(simulation);
  }

  // ---- time

  /** Starts all nodes. */
  public void start() {
    simulation.nodes().forEach(this::start);
  }

  private void start(SimulatedNode node) {
    nodes.start(node);
    channel.join(node);
  }

  /**
   * Advances virtual time, performing the script's steps at their scheduled times.
   *
   * @throws IllegalArgumentException with a one-line message if a step cannot be performed; that
   *     step is skipped, and time does not advance any further
   */
  public void run(Duration duration) {
    Duration end = simulation.elapsed().plus(duration);
    for (Script.Step next = planned.peek();
        next != null && next.at().compareTo(end) <= 0;
        next = planned.peek()) {
      planned.remove();
      runUntil(next.at());
      perform(next.action(), next.value());
    }
    runUntil(end);
  }

  private void runUntil(Duration time) {
    simulation.run(time.minus(simulation.elapsed()));
  }

  // ---- actions

  /**
   * Performs an action at the next whole millisecond, and discards the rest of the script.
   *
   * @throws IllegalArgumentException with a one-line message if the action cannot be performed, in
   *     which case it has no effect
   */
  public void act(String action, String value) {
    Duration elapsed = simulation.elapsed();
    Duration millisecond = Duration.ofMillis(elapsed.toMillis());
    if (!millisecond.equals(elapsed)) {
      run(millisecond.plusMillis(1).minus(elapsed));
    }
    simulation.run(Duration.ZERO); // As in a script, an earlier action at this time takes effect.
    perform(action, value);
    planned.clear();
  }

  private void perform(String action, String value) {
    if (done.size() == Script.MOST_STEPS) {
      throw new IllegalArgumentException(
          "more than " + done.size() + " actions cannot be replayed: start over");
    }
    switch (action) {
      case "publish" -> publish(node(value, true));
      case "stop" -> node(value, true).kill();
      case "start" -> start(node(value, false));
      case "pause" -> pause(node(value, true));
      case "resume" -> resume(node(value, true));
      case "forge" -> forge(simulation.node(value));
      case "cut" -> cut(List.of(value.split(",", -1)));
      case "heal" -> heal();
      default -> change(rules.with(action, value));
    }
    done.add(new Script.Step(simulation.elapsed(), action, value));
  }

  private SimulatedNode node(String name, boolean isRunning) {
    SimulatedNode node = simulation.node(name);
    if (node.isRunning() != isRunning) {
      throw new IllegalArgumentException(
          name + (isRunning ? " is not running" : " is already running"));
    }
    return node;
  }

  private void publish(SimulatedNode first) {
    Map<OrgId, SimulatedNode> receivers = new LinkedHashMap<>(Map.of(first.org(), first));
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isRunning() && isCutOff(node) == isCutOff(first)) {
        receivers.putIfAbsent(node.org(), node);
      }
    }
    channel.createBlock(
        BlockContent.random(rules.blockKibibytes() * KIBIBYTE), List.copyOf(receivers.values()));
  }

  private boolean isCutOff(SimulatedNode node) {
    return cutOff.contains(node.name());
  }

  private void pause(SimulatedNode node) {
    Runnable former = pauses.put(node.name(), node.pause());
    if (former != null) {
      former.run();
    }
  }

  private void resume(SimulatedNode node) {
    Runnable pause = pauses.remove(node.name());
    if (pause == null) {
      throw new IllegalArgumentException(node.name() + " is not paused");
    }
    pause.run();
  }

  /**
   * Makes another node send a heartbeat that impersonates the given node and has a false timestamp
   * and endpoint. The sender is the first running node other than the given one.
   */
  private void forge(SimulatedNode author) {
    SimulatedNode liar =
        simulation.nodes().stream()
            .filter(node -> node.isRunning() && !node.equals(author))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no other node is running"));
    long now = Simulation.EPOCH.plus(simulation.elapsed()).getEpochSecond() * 1_000_000_000L;
    GossipMessage heartbeat = ForgedSignatures.heartbeat(author.pkiId(), new PeerTime(now, 1));
    MessageSigner signer = new MessageSigner(liar.crypto(), simulation.codec());
    liar.write(signer.sign(heartbeat, Optional.empty()).envelope());
  }

  private void cut(List<String> names) {
    List<SimulatedNode> separated = names.stream().map(simulation::node).toList();
    heal();
    for (SimulatedNode node : simulation.nodes()) {
      if (!separated.contains(node)) {
        separated.forEach(other -> simulation.network().separate(other.name(), node.name()));
      }
    }
    cutOff.addAll(names);
  }

  private void heal() {
    cutOff.clear();
    simulation.network().rejoinAll();
  }

  // ---- settings

  private void change(NetworkRules next) {
    NetworkRules before = rules;
    rules = next;
    links.change(next.lossPercent(), next.delay());
    resize(before);
    if (next.megabitsPerSecond() > 0 || before.megabitsPerSecond() > 0) {
      limitUplinks(next.megabitsPerSecond());
    }
    if (!next.hasSameNodeSettings(before)) {
      restart(simulation.nodes());
    }
    List<SimulatedNode> readdressed =
        simulation.nodes().stream()
            .filter(node -> !node.self().externalEndpoint().equals(external(node)))
            .toList();
    if (!readdressed.isEmpty()) {
      restart(readdressed);
      channel.update();
    }
  }

  private void limitUplinks(int megabitsPerSecond) {
    long rate =
        megabitsPerSecond == 0 ? UNLIMITED_BYTES_PER_SECOND : megabitsPerSecond * BYTES_PER_MEGABIT;
    simulation.nodes().forEach(node -> simulation.limitUplink(node, rate));
  }

  /** Starts or stops nodes to match the new network size. */
  private void resize(NetworkRules before) {
    List<SimulatedNode> present = nodes.first(before.nodes(), before.orgs());
    List<SimulatedNode> wanted = addNodes();
    wanted.stream()
        .filter(node -> !present.contains(node) && !node.isRunning())
        .forEach(this::start);
    present.stream()
        .filter(node -> !wanted.contains(node) && node.isRunning())
        .forEach(SimulatedNode::kill);
  }

  /** Returns all nodes for the current network size, creating any that do not exist yet. */
  private List<SimulatedNode> addNodes() {
    List<SimulatedNode> added = nodes.grow(rules.nodes(), rules.orgs());
    for (SimulatedNode node : added) {
      configure(node);
      node.serveBlocks(
          CHANNEL, number -> channel.has(node, number) ? channel.block(number) : Optional.empty());
      channel.admit(node);
    }
    if (!added.isEmpty()) {
      channel.update();
    }
    return nodes.first(rules.nodes(), rules.orgs());
  }

  /** Applies the current settings to the given nodes and restarts those that are running. */
  private void restart(List<SimulatedNode> changed) {
    List<SimulatedNode> running = changed.stream().filter(SimulatedNode::isRunning).toList();
    running.forEach(SimulatedNode::kill);
    changed.forEach(this::configure);
    running.forEach(this::start);
  }

  private void configure(SimulatedNode node) {
    node.configure(rules.node());
    node.advertise(external(node));
  }

  private Endpoint external(SimulatedNode node) {
    return node.org().equals(ScenarioNodes.org(rules.hidden()))
        ? Endpoint.NONE
        : Simulation.externalEndpoint(node.name());
  }
}
