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
import dev.hearsay.testkit.crypto.KeylessCrypto;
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
 * A simulated network that somebody changes while it runs. It begins with eight nodes of one
 * organization, all in one channel.
 *
 * <p>What is done becomes a {@link Script}, and the same script gives the same run, in every JVM
 * and in a browser. Not thread-safe.
 *
 * <p>The actions are:
 *
 * <ul>
 *   <li>{@code publish:NODE}: the orderer gives the next block to a node, and to one of each other
 *       organization that this node can reach
 *   <li>{@code stop:NODE} ends the process of a node, and {@code start:NODE} starts it again
 *   <li>{@code pause:NODE} lets a node hang: its links stay open, but it says nothing until {@code
 *       resume:NODE}
 *   <li>{@code cut:NODE,NODE} separates these nodes from all others, until {@code heal}
 *   <li>{@code forge:NODE}: another node sends a heartbeat in the name of this one
 * </ul>
 *
 * Every other action changes one of the {@link #settings()}. Nodes restart with new settings of
 * their own, as Fabric's peers do; their blocks stay.
 */
public final class InteractiveNetwork {

  /** The channel of all nodes. */
  public static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private static final Duration SHORTEST_LATENCY = Duration.ofMillis(20);
  private static final Duration LONGEST_LATENCY = Duration.ofMillis(80);
  private static final int BLOCK_BYTES = 1_024;

  private final long seed;
  private final Simulation simulation;
  private final ScenarioNodes nodes;
  private final ScenarioChannel channel;
  private final VariableLinks links;
  private final List<Script.Step> done = new ArrayList<>();
  private final Queue<Script.Step> planned;
  private final Set<String> cutOff = new TreeSet<>();

  /** Ends the pause of each node that hangs; does nothing if the node has started again. */
  private final Map<String, Runnable> pauses = new HashMap<>();

  private NetworkRules rules = NetworkRules.DEFAULT;

  /**
   * A network whose nodes are not started yet: add listeners to its simulation, then call {@link
   * #start()}.
   *
   * @param script what will be done by itself as time passes
   */
  public InteractiveNetwork(Script script, MessageCodec codec) {
    this.seed = script.seed();
    this.planned = new ArrayDeque<>(script.steps());
    this.simulation =
        new Simulation(
            new SimulationSettings(
                seed, SHORTEST_LATENCY, LONGEST_LATENCY, Duration.ofMillis(1), rules.node()),
            codec,
            ScenarioNodes.orgs(NetworkRules.MOST_ORGS));
    simulation.keepNoHistory();
    this.links = new VariableLinks(simulation.randomness("links"));
    simulation.network().imposeEverywhere(() -> links, () -> {});
    this.nodes = new ScenarioNodes(simulation);
    this.channel = new ScenarioChannel(simulation, CHANNEL, 1, List.of(), 0, false);
    simulation.listen(channel);
    addNodes();
  }

  /** The simulated network. Only this class may change it. */
  public Simulation simulation() {
    return simulation;
  }

  /** Calls this for each message that will be lost, after listeners were told that it was sent. */
  public void onLoss(Runnable listener) {
    links.onLoss(listener);
  }

  /** What was done so far. */
  public Script script() {
    return new Script(seed, done);
  }

  /** How many steps of the script are still to come. */
  public int planned() {
    return planned.size();
  }

  /** The names and values of all settings. */
  public Map<String, String> settings() {
    return rules.values();
  }

  /** The nodes that are separated from all others. */
  public Set<String> cutOff() {
    return Set.copyOf(cutOff);
  }

  /** The ledger height of each node that runs. */
  public Map<String, Long> heights() {
    Map<String, Long> heights = new LinkedHashMap<>();
    for (SimulatedNode node : simulation.nodes()) {
      if (node.isRunning()) {
        heights.put(node.name(), channel.height(node));
      }
    }
    return heights;
  }

  /** What each node knows of each other node at this moment. */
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
   * Lets time pass. What the script plans is done at its time.
   *
   * @throws IllegalArgumentException with one line, if a step of the script is impossible. It is
   *     left out, and the rest of the time has not passed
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
   * Does something at the next full millisecond, which ends the script.
   *
   * @throws IllegalArgumentException with one line, if it is impossible; nothing has changed then
   */
  public void act(String action, String value) {
    Duration elapsed = simulation.elapsed();
    Duration millisecond = Duration.ofMillis(elapsed.toMillis());
    if (!millisecond.equals(elapsed)) {
      run(millisecond.plusMillis(1).minus(elapsed));
    }
    perform(action, value);
    planned.clear();
  }

  private void perform(String action, String value) {
    if (done.size() == Script.MOST_STEPS) {
      throw new IllegalArgumentException(
          "more than " + done.size() + " actions cannot be repeated: begin anew");
    }
    switch (action) {
      case "publish" -> publish(node(value, true));
      case "stop" -> node(value, true).kill();
      case "start" -> start(node(value, false));
      case "pause" -> pause(node(value, true));
      case "resume" -> resume(node(value, true));
      case "forge" -> forge(simulation.node(value));
      case "cut" -> cut(value.split(",", -1));
      case "heal" -> heal();
      default -> change(rules.with(action, value));
    }
    done.add(new Script.Step(simulation.elapsed(), action, value));
  }

  private SimulatedNode node(String name, boolean isRunning) {
    SimulatedNode node = simulation.node(name);
    if (node.isRunning() != isRunning) {
      throw new IllegalArgumentException(name + (isRunning ? " does not run" : " runs already"));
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
    channel.createBlock(BLOCK_BYTES, List.copyOf(receivers.values()));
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
      throw new IllegalArgumentException(node.name() + " does not hang");
    }
    pause.run();
  }

  /** The first other running node lies about the time and the endpoint of the named one. */
  private void forge(SimulatedNode author) {
    SimulatedNode liar =
        simulation.nodes().stream()
            .filter(node -> node.isRunning() && !node.equals(author))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no other node runs"));
    long now = Simulation.EPOCH.plus(simulation.elapsed()).getEpochSecond() * 1_000_000_000L;
    GossipMessage heartbeat = ForgedSignatures.heartbeat(author.pkiId(), new PeerTime(now, 1));
    KeylessCrypto crypto = new KeylessCrypto(simulation.authority(), liar.identity(), List.of());
    liar.write(
        new MessageSigner(crypto, simulation.codec()).sign(heartbeat, Optional.empty()).envelope());
  }

  private void cut(String... names) {
    List<SimulatedNode> separated = new ArrayList<>();
    for (String name : names) {
      separated.add(simulation.node(name));
    }
    heal();
    for (SimulatedNode node : simulation.nodes()) {
      if (!separated.contains(node)) {
        separated.forEach(other -> simulation.network().separate(other.name(), node.name()));
      }
    }
    cutOff.addAll(List.of(names));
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
    if (!next.nodesAreAsIn(before)) {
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

  /** Starts nodes that are new or wanted again, and stops those that are not wanted any more. */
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

  /** All nodes of a network of the present size; adds those that never were there. */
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

  /** Gives nodes their present settings. Those that run start again. */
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
