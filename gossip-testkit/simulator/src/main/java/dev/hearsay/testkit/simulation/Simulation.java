// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.application.node.Input;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.Transit;
import dev.hearsay.testkit.memory.WireListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A network of production nodes that runs on one thread, in virtual time. This class is not
 * thread-safe.
 *
 * <p>{@link #run} and {@link #runUntil} advance time. Between those calls, you can add, start and
 * kill nodes and send them commands. The same settings and calls produce the same run, and
 * therefore the same {@link #traceHash()}, in every JVM.
 */
public final class Simulation {

  /** The wall-clock time at which every simulation starts. */
  public static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(3_650);

  private final SimulationSettings settings;
  private final MessageCodec codec;
  private final List<OrgId> orgs;
  private final EventQueue events = new EventQueue(EPOCH);
  private final Randomness randomness;
  private final Randomness latencies;
  private final MemoryNetwork network = new MemoryNetwork(new RandomLatency());
  private final KeylessAuthority authority = new KeylessAuthority("simulation");
  private final Map<String, SimulatedNode> nodes = new LinkedHashMap<>();
  private final Map<String, ValidatedIdentity> adversaries = new LinkedHashMap<>();
  private final List<SimulationListener> listeners = new ArrayList<>();
  private final TraceHash trace = new TraceHash();
  private @Nullable SignedMessage lastSent;
  private boolean keepsHistory = true;

  /**
   * Creates a network with no nodes.
   *
   * @param orgs the organizations that every node trusts
   */
  public Simulation(SimulationSettings settings, MessageCodec codec, List<OrgId> orgs) {
    this.settings = settings;
    this.codec = new SharedDecoding(codec);
    this.orgs = List.copyOf(orgs);
    this.randomness = new SeededRandomness(settings.seed());
    this.latencies = randomness.fork("latency");
    network.listen(new Wire());
  }

  // ---- nodes

  /**
   * Adds a node without starting it. The node has an external endpoint, so other organizations can
   * see it.
   */
  public SimulatedNode add(String name, OrgId org) {
    return add(name, org, externalEndpoint(name));
  }

  /**
   * Returns the external endpoint of the node with the given name, assuming that the node is
   * visible to other organizations.
   */
  public static Endpoint externalEndpoint(String name) {
    return Endpoint.of(name + ".example", 7051);
  }

  /**
   * Adds a node that has no external endpoint and that other organizations must never learn about.
   */
  public SimulatedNode addInvisible(String name, OrgId org) {
    return add(name, org, Endpoint.NONE);
  }

  private SimulatedNode add(String name, OrgId org, Endpoint external) {
    if (nodes.containsKey(name)) {
      throw new IllegalArgumentException("a node named '" + name + "' already exists");
    }
    ValidatedIdentity identity = authority.newIdentity(org, name, EPOCH.plus(CERTIFICATE_VALIDITY));
    SimulatedNode node = new SimulatedNode(this, name, identity, external, orgs);
    nodes.put(name, node);
    return node;
  }

  /** Makes {@code other}, which is in the same organization, a bootstrap peer of {@code node}. */
  public void bootstrap(SimulatedNode node, SimulatedNode other) {
    node.command(new Input.Command.Connect(new Seed.Bootstrap(other.self().internalEndpoint())));
  }

  /** Makes {@code other}, which is in a different organization, an anchor peer of {@code node}. */
  public void anchor(SimulatedNode node, SimulatedNode other) {
    node.command(
        new Input.Command.Connect(new Seed.Anchor(other.self().externalEndpoint(), other.org())));
  }

  /**
   * Limits a node's total outgoing bandwidth, from now on and across restarts.
   *
   * @param bytesPerSecond the limit, at least 1; for example, 20 Mbit/s is 2,500,000
   * @see MemoryNetwork#limitUplink
   */
  public void limitUplink(SimulatedNode node, long bytesPerSecond) {
    network.limitUplink(node.name(), bytesPerSecond);
  }

  /** Returns all nodes in the order in which they were added. */
  public List<SimulatedNode> nodes() {
    return List.copyOf(nodes.values());
  }

  /**
   * Returns the node with the given name.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public SimulatedNode node(String name) {
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no node called '" + name + "', only " + nodes.keySet()));
  }

  /** Returns the node with the given name, or empty if there is none. */
  public Optional<SimulatedNode> find(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /** Returns the node that currently has the given PKI-ID, or empty if there is none. */
  @InternalApi
  public Optional<SimulatedNode> ownerOf(PkiId pkiId) {
    return nodes.values().stream().filter(node -> node.pkiId().equals(pkiId)).findFirst();
  }

  // ---- adversaries

  /**
   * Registers a participant that is not a {@link SimulatedNode} and may violate the protocol.
   * Registration lets the invariants look up the participant's organization.
   */
  public void addAdversary(String name, ValidatedIdentity identity) {
    adversaries.put(name, identity);
  }

  /** Returns the identities of the adversaries that have joined so far, keyed by name. */
  public Map<String, ValidatedIdentity> adversaries() {
    return Collections.unmodifiableMap(adversaries);
  }

  /** Returns whether a PKI-ID belongs to an adversary. */
  public boolean isAdversary(PkiId pkiId) {
    return adversaries.values().stream().anyMatch(adversary -> adversary.pkiId().equals(pkiId));
  }

  /** Returns the organization of a node or adversary, or empty if the name is unknown. */
  public Optional<OrgId> orgOf(String name) {
    return find(name)
        .map(SimulatedNode::org)
        .or(() -> Optional.ofNullable(adversaries.get(name)).map(ValidatedIdentity::org));
  }

  // ---- time

  /** Runs an action after a delay. */
  public void plan(Duration delay, Runnable action) {
    events.plan(delay, action);
  }

  /** Advances virtual time by {@code duration}. */
  public void run(Duration duration) {
    events.run(duration);
  }

  /**
   * Advances virtual time until {@code condition} holds. The condition is checked after every
   * event.
   *
   * @return the time that it took, or empty if the condition did not hold within {@code limit}
   */
  public Optional<Duration> runUntil(BooleanSupplier condition, Duration limit) {
    Duration start = events.elapsed();
    while (!condition.getAsBoolean()) {
      if (!events.step() || events.elapsed().minus(start).compareTo(limit) > 0) {
        return Optional.empty();
      }
    }
    return Optional.of(events.elapsed().minus(start));
  }

  /** Returns the virtual time elapsed since the start. */
  public Duration elapsed() {
    return events.elapsed();
  }

  EventQueue eventQueue() {
    return events;
  }

  /** Reports the traffic between nodes to the listeners. */
  private final class Wire implements WireListener {
    @Override
    public void written(String from, String to, Envelope envelope) {
      sent(from, to, envelope);
    }

    @Override
    public void transmitted(String from, String to, Envelope envelope) {
      listeners.forEach(listener -> listener.transmitted(from, to, envelope));
    }
  }

  /** Delivers all traffic between nodes after a random latency. */
  private final class RandomLatency implements Delivery {
    @Override
    public void deliver(Transit transit, Runnable action) {
      long latency = transit.delay().toNanos() + (transit.isLocal() ? 0 : latencyNanos());
      events.planNanos(latency, action);
      if (!transit.isLocal()) {
        listeners.forEach(listener -> listener.departed(transit, Duration.ofNanos(latency)));
      }
    }

    private long latencyNanos() {
      long shortest = settings.shortestLatency().toNanos();
      long range = settings.longestLatency().toNanos() - shortest;
      return shortest + Math.floorMod(latencies.nextLong(), range + 1);
    }

    @Override
    public long moment() {
      return events.elapsedNanos();
    }
  }

  // ---- observation

  /** Adds a listener that observes everything from now on. */
  public void listen(SimulationListener listener) {
    listeners.add(listener);
  }

  List<SimulationListener> listeners() {
    return listeners;
  }

  private void sent(String from, String to, Envelope envelope) {
    SimulatedNode sender = nodes.get(from);
    if (sender != null && !listeners.isEmpty()) {
      boolean isWithinOrg = orgOf(to).filter(sender.org()::equals).isPresent();
      SentMessage sent = new SentMessage(sender, to, isWithinOrg, decodeSent(envelope));
      for (SimulationListener listener : listeners) {
        listener.sent(sent);
      }
    }
  }

  /** Decodes an envelope only once, even if it is written to many links in a row. */
  @SuppressWarnings("ReferenceEquality") // The identity comparison is intentional.
  private SignedMessage decodeSent(Envelope envelope) {
    if (lastSent == null || lastSent.envelope() != envelope) {
      lastSent = decode(envelope);
    }
    return lastSent;
  }

  /** Stops nodes from recording events and replies, so that long runs use bounded memory. */
  public void keepNoHistory() {
    keepsHistory = false;
  }

  boolean keepsHistory() {
    return keepsHistory;
  }

  void trace(String node, Input input) {
    trace.add(events.elapsedNanos(), node, input);
  }

  /** Returns a hash of every input to every node so far. */
  public String traceHash() {
    return trace.value();
  }

  /** Returns the number of events executed so far. */
  public long events() {
    return events.executed();
  }

  // ---- what nodes share

  /** Returns the network between the nodes, for injecting faults. */
  public MemoryNetwork network() {
    return network;
  }

  /** Returns the authority that issues and revokes identities and signs blocks. */
  public KeylessAuthority authority() {
    return authority;
  }

  /** Returns the settings of this simulation. */
  public SimulationSettings settings() {
    return settings;
  }

  /** Returns the codec that all nodes use. */
  public MessageCodec codec() {
    return codec;
  }

  /**
   * Decodes an envelope. The content is {@link Content.Empty} if the envelope cannot be decoded.
   */
  @InternalApi
  public SignedMessage decode(Envelope envelope) {
    return codec.decode(envelope) instanceof Decoded.Value<SignedMessage>(SignedMessage message)
        ? message
        : new SignedMessage(envelope, GossipMessage.of(new Content.Empty()));
  }

  /** Encodes a message without a signature. */
  @InternalApi
  public SignedMessage unsigned(GossipMessage message) {
    return new SignedMessage(Envelope.unsigned(codec.encode(message)), message);
  }

  /** Returns the command that makes a node gossip a block. */
  @InternalApi
  public Input.Command.Gossip gossip(ChannelId channel, long number, Bytes block) {
    Content content = new Content.DataMessage(new Content.Payload(number, block, List.of()));
    GossipMessage message = new GossipMessage(0, channel, Tag.CHAN_AND_ORG, content);
    return new Input.Command.Gossip(unsigned(message), KeylessAuthority.linkOf(block));
  }

  /** Returns an independent random stream for the given label, derived from the seed. */
  public Randomness randomness(String label) {
    return randomness.fork(label);
  }
}
