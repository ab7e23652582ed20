// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Ingress;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.FeatureSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.ForwardingCommListener;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import dev.hearsay.testkit.memory.MemoryComm;
import dev.hearsay.testkit.memory.ZeroRunCompressor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs the production domain and application code in virtual time, over in-memory
 * links.
 *
 * <p>An instance represents the machine, which outlives the process. {@link #kill()} and {@link
 * #start()} model a crash and a restart with the same identity, unless {@link #renew} replaces the
 * identity in between. The machine has its own {@link #clock()} and can be slowed down.
 */
public final class SimulatedNode {

  private static final String INTERNAL = ".internal";

  /** The subscription IDs up to this value are left to callers that choose their own. */
  private static final long RESERVED_SUBSCRIPTIONS = 1_000;

  private final Simulation simulation;
  private final String name;
  private final List<OrgId> trusted;
  private final NodeClock clock;
  private final List<GossipEvent> events = new ArrayList<>();
  private final List<Envelope> received = new ArrayList<>();
  private final RecordedReplies replies = new RecordedReplies();
  private final Map<ChannelId, ChannelConfig> configurations = new TreeMap<>();
  private final Map<ChannelId, BlockReader> ledgers = new TreeMap<>();
  private final List<Predicate<Envelope>> outboundFilters = new ArrayList<>();
  private SelfDescription self;
  private NodeSettings settings;

  private StrategyProvider strategies;
  private Duration stepTime = Duration.ZERO;
  private CpuCost cpuCost = CpuCost.NONE;
  private UnaryOperator<MessageCryptoService> cryptoWrapper = UnaryOperator.identity();
  private UnaryOperator<SecurityAdvisor> advisorWrapper = UnaryOperator.identity();
  private boolean recording;
  private boolean seesProgress = true;
  private @Nullable Running running;
  private boolean stopping;
  private int starts;
  private long steps;
  private long lastTicket;
  private long lastSubscription = RESERVED_SUBSCRIPTIONS;

  /** The parts of a node that exist from a start until the process is killed. */
  private record Running(
      GossipNode node, SimulatedProcess process, MemoryComm comm, KeylessCrypto crypto) {}

  SimulatedNode(
      Simulation simulation,
      String name,
      ValidatedIdentity identity,
      Endpoint external,
      List<OrgId> trusted) {
    this.simulation = simulation;
    this.settings = simulation.settings().node();
    this.strategies = simulation.settings().strategies();
    this.name = name;
    this.trusted = trusted;
    this.clock = new NodeClock(simulation.eventQueue());
    Endpoint internal = Endpoint.of(name + INTERNAL, 7051);
    this.self = new SelfDescription(external, internal, Bytes.EMPTY, identity);
  }

  /** Returns whether an endpoint is a node's internal endpoint. */
  public static boolean isInternal(Endpoint endpoint) {
    return endpoint.text().contains(INTERNAL + ":");
  }

  // ---- identity

  /** Returns the node's name in the simulation. */
  public String name() {
    return name;
  }

  /** Returns the node's identity. */
  public ValidatedIdentity identity() {
    return self.identity();
  }

  /** Returns the node's PKI-ID. */
  public PkiId pkiId() {
    return identity().pkiId();
  }

  /** Returns the node's organization. */
  public OrgId org() {
    return identity().org();
  }

  /** Returns the node's description of itself. */
  public SelfDescription self() {
    return self;
  }

  /**
   * Replaces the node's identity with another one from the same organization. The change takes
   * effect the next time the node starts.
   *
   * @throws IllegalStateException if the node is running
   * @throws IllegalArgumentException if the identity belongs to a different organization
   */
  public void renew(ValidatedIdentity other) {
    requireStopped("identity");
    if (!other.org().equals(org())) {
      throw new IllegalArgumentException(name + " belongs to " + org() + ", not " + other.org());
    }
    self =
        new SelfDescription(self.externalEndpoint(), self.internalEndpoint(), Bytes.EMPTY, other);
  }

  /**
   * Changes or removes the node's external endpoint, effective at the next start.
   *
   * @throws IllegalStateException if the node is running
   */
  public void advertise(Endpoint external) {
    requireStopped("endpoint");
    self = new SelfDescription(external, self.internalEndpoint(), Bytes.EMPTY, identity());
  }

  private void requireStopped(String changed) {
    if (running != null) {
      throw new IllegalStateException(name + " is running: kill it before changing its " + changed);
    }
  }

  /**
   * Overrides the simulation's settings for this node, effective at the next start. The new
   * settings also select the strategy for pushing blocks.
   */
  public void configure(NodeSettings other) {
    settings = other;
    strategies = other.push().strategyProvider();
  }

  /** Changes the node's optional features, effective at the next start. */
  public void configureFeatures(Consumer<FeatureSettings.Builder> changes) {
    settings = settings.with(settings.features().with(changes));
  }

  // ---- start and stop

  /** Starts the node, with a new incarnation number if it has run before. */
  public void start() {
    if (running != null) {
      throw new IllegalStateException(name + " is already running");
    }
    int run = ++starts;
    MemoryComm transport = simulation.network().join(name, endpoints());
    SimulatedProcess inputs =
        new SimulatedProcess(simulation.eventQueue(), () -> stepTime, input -> step(run, input));
    KeylessCrypto crypto = new KeylessCrypto(simulation.authority(), identity(), trusted);
    GossipNode started = create(transport, inputs, crypto);
    running = new Running(started, inputs, transport, crypto);
    Ingress ingress = new Ingress(simulation.codec(), inputs::put, this::emitted);
    transport.start(new ReceivedReports(ingress));
    simulation.listeners().forEach(listener -> listener.started(this));
    started.start(clock.now());
  }

  private Endpoint[] endpoints() {
    return self.externalEndpoint().isNone()
        ? new Endpoint[] {self.internalEndpoint()}
        : new Endpoint[] {self.internalEndpoint(), self.externalEndpoint()};
  }

  private Offload<Input> offload(Randomness delays, SimulatedProcess inputs) {
    return new SimulatedOffload<>(
        simulation.eventQueue(), delays, simulation.settings().longestOffload(), inputs::put);
  }

  private GossipNode create(MemoryComm transport, SimulatedProcess inputs, KeylessCrypto keyless) {
    Randomness randomness = simulation.randomness(name + "/" + starts);
    Offload<Input> jobs = offload(randomness.fork("offload"), inputs);
    Offload<Input> lookups = offload(randomness.fork("lookups"), inputs);
    NodeEnvironment environment =
        new NodeEnvironment(
            (lane, job) ->
                (lane instanceof Comm.Resolver.Lookup ? lookups : jobs).submit(lane, job),
            clock.into(inputs::put),
            randomness.fork("node"),
            this::told);
    NodePorts ports =
        new NodePorts(
            new FilteredComm(transport),
            simulation.codec(),
            cryptoWrapper.apply(keyless),
            advisorWrapper.apply(keyless),
            keyless,
            TlsTrust.NONE,
            this::emitted,
            new ZeroRunCompressor(),
            strategies,
            /* logger= */ null,
            /* blockFormat= */ null);
    GossipNode created = new GossipNode(settings, self, ports, environment, clock.now());
    created.readBlocksFrom(this::ledgerOf);
    return created;
  }

  /**
   * Stops the node gracefully. The node no longer counts as running, but its process and timers
   * remain until the process is killed.
   *
   * @throws IllegalStateException if the node is not running
   */
  public void stop() {
    command(new Input.Command.Stop());
    stopping = true;
  }

  /** Kills the process immediately, without notifying other nodes. */
  public void kill() {
    stopping = false;
    Running killed = running;
    running = null;
    if (killed != null) {
      killed.comm().close();
      simulation.listeners().forEach(listener -> listener.stopped(this));
    }
  }

  /** Returns whether the process is running and the node has not been stopped. */
  public boolean isRunning() {
    return running != null && !stopping;
  }

  /** Returns whether the process is still running although the node has finished stopping. */
  @InternalApi
  public boolean hasStopped() {
    return running != null && running.node().hasStopped();
  }

  /** Returns the number of times that the node has been started. */
  public int starts() {
    return starts;
  }

  /**
   * Returns the crypto service of the running process.
   *
   * @throws IllegalStateException if the node is not running
   */
  public MessageCryptoService crypto() {
    return running().crypto();
  }

  /** Returns the running node, so that a benchmark can time its steps without the simulator. */
  @InternalApi
  public GossipNode gossipNode() {
    return running().node();
  }

  private Running running() {
    if (running == null) {
      throw new IllegalStateException(name + " is not running");
    }
    return running;
  }

  // ---- commands

  /**
   * Submits a command to the node, as its application would.
   *
   * @return the ticket that identifies the command in {@link #replies()}
   * @throws IllegalStateException if the node is not running
   */
  public long command(Input.Command command) {
    SimulatedProcess inputs = running().process();
    if (command instanceof Input.Command.JoinChannel(ChannelConfig config, var _)) {
      configurations.put(config.channel(), config);
    }
    long ticket = ++lastTicket;
    inputs.put(new Input.Commanded(ticket, command));
    return ticket;
  }

  /** Returns a subscription ID that this node has not used yet. */
  @InternalApi
  public long newSubscriptionId() {
    return ++lastSubscription;
  }

  /**
   * Sets the ledger from which the node serves requests for a channel's old blocks. The setting
   * survives restarts. Without a ledger, the node serves blocks from memory.
   */
  public void serveBlocks(ChannelId channel, BlockReader ledger) {
    ledgers.put(channel, ledger);
  }

  /** Returns the ledger from which the node serves a channel's old blocks. */
  @InternalApi
  public BlockReader ledgerOf(ChannelId channel) {
    return ledgers.getOrDefault(channel, number -> Optional.empty());
  }

  /** Returns the last configuration that the node was given for each channel, across restarts. */
  public Map<ChannelId, ChannelConfig> configurations() {
    return Collections.unmodifiableMap(configurations);
  }

  // ---- observation

  /**
   * Returns the node's current view of the network.
   *
   * @throws IllegalStateException if the node is not running
   */
  public NodeView view() {
    GossipNode current = running().node();
    current.show();
    return current.view();
  }

  /**
   * Returns the usage of each of the node's bounded queues and tables.
   *
   * @throws IllegalStateException if the node is not running
   */
  public List<ResourceUsage> usages() {
    return running().node().usages();
  }

  /**
   * Returns all events that the node has emitted since its first start, provided that the
   * simulation keeps a history.
   */
  public List<GossipEvent> events() {
    return List.copyOf(events);
  }

  /**
   * Returns all replies that the node has given its application since its first start, provided
   * that the simulation keeps a history.
   */
  public RecordedReplies replies() {
    return replies;
  }

  /** Starts recording every incoming envelope, before any checks, for {@link #received()}. */
  public void record() {
    recording = true;
  }

  /** Returns the envelopes that have arrived since {@link #record()} was called. */
  public List<Envelope> received() {
    return List.copyOf(received);
  }

  /** Returns the number of inputs that the node has handled since its first start. */
  public long steps() {
    return steps;
  }

  /** Returns the number of inputs that are queued because the process is paused or slow. */
  public int waitingInputs() {
    return running == null ? 0 : running.process().waiting();
  }

  // ---- faults

  /** Returns the clock of the node's machine. */
  public NodeClock clock() {
    return clock;
  }

  /**
   * Pauses the process. Inputs and timers queue up, while links stay up and time keeps advancing.
   *
   * @return an action that ends this pause; the queued inputs are then handled immediately, unless
   *     another pause is active. The action has no effect once the node has been restarted
   * @throws IllegalStateException if the node is not running
   */
  public Runnable pause() {
    return running().process().pause();
  }

  /** Runs an action on behalf of another thread of the running process, once no pause is active. */
  @InternalApi
  public void whenAwake(Runnable action) {
    running().process().whenAwake(action);
  }

  /** Returns whether the node would handle an input without queuing it behind others. */
  @InternalApi
  public boolean isResponsive() {
    return isRunning() && !running().process().isPaused() && waitingInputs() == 0;
  }

  /**
   * Adds {@code perStep} to the time that the node takes to handle each input, from now on and
   * across restarts. A negative duration undoes a slowdown.
   *
   * @throws IllegalArgumentException if the time per input would become negative
   */
  public void slowDown(Duration perStep) {
    Duration sum = stepTime.plus(perStep);
    if (sum.isNegative()) {
      throw new IllegalArgumentException("a step of " + name + " cannot take " + sum);
    }
    stepTime = sum;
  }

  /** Sets the CPU time that each message takes, from now on and across restarts. */
  @InternalApi
  public void limitCpu(CpuCost cost) {
    cpuCost = cost;
  }

  /** Wraps the crypto service that the node calls, effective at the next start. */
  @InternalApi
  public void wrapCrypto(UnaryOperator<MessageCryptoService> wrapper) {
    cryptoWrapper = wrapper;
  }

  /** Wraps the node's security advisor, effective at the next start. */
  @InternalApi
  public void wrapAdvisor(UnaryOperator<SecurityAdvisor> wrapper) {
    advisorWrapper = wrapper;
  }

  /** Hides the progress of large incoming messages from the node, as a custom transport may. */
  @InternalApi
  public void hideProgress() {
    seesProgress = false;
  }

  /**
   * Discards outgoing messages. The node still believes that they were sent.
   *
   * @param discarded selects the envelopes to discard
   * @return an action that removes this filter
   */
  public Runnable discardOutbound(Predicate<Envelope> discarded) {
    outboundFilters.add(discarded);
    return () -> outboundFilters.remove(discarded);
  }

  /**
   * Writes an envelope directly to all open links. Only a node that violates the protocol would do
   * this.
   *
   * @throws IllegalStateException if the node is not running
   */
  public void write(Envelope envelope) {
    MemoryComm transport = running().comm();
    transport.openLinks().forEach(link -> transport.write(link, envelope));
  }

  // ---- callbacks from the process and the node

  /**
   * Handles an input, unless the process that the input was meant for has exited. {@code run}
   * identifies that process: it is the node's start count at the time when the process was started.
   */
  private void step(int run, Input input) {
    if (running != null && run == starts) {
      simulation.trace(name, input);
      if (input instanceof Input.Received message) {
        running.process().spend(cpuCost.nanosFor(message.bytes()));
      }
      running.node().step(input, clock.now());
      steps++;
      simulation.listeners().forEach(listener -> listener.stepped(this, input));
    }
  }

  private void emitted(GossipEvent event) {
    if (simulation.keepsHistory()) {
      events.add(event);
    }
    simulation.listeners().forEach(listener -> listener.emitted(this, event));
  }

  private void told(Output output) {
    if (simulation.keepsHistory()) {
      replies.add(output);
    }
    simulation.listeners().forEach(listener -> listener.told(this, output));
  }

  /** A transport that discards the envelopes matched by the outbound filters. */
  private final class FilteredComm extends ForwardingComm {
    FilteredComm(Comm comm) {
      super(comm);
    }

    @Override
    public Optional<Resolver> resolver() {
      return Optional.of(simulation.network()::addressesOf);
    }

    @Override
    public boolean write(LinkId link, Envelope envelope) {
      running().process().spend(cpuCost.nanosFor(envelope.weight()));
      boolean isDiscarded = false;
      for (Predicate<Envelope> filter : outboundFilters) {
        isDiscarded |= filter.test(envelope);
      }
      return isDiscarded || super.write(link, envelope);
    }
  }

  /** A listener that reports envelopes to observers before the node receives them. */
  private final class ReceivedReports extends ForwardingCommListener {
    ReceivedReports(CommListener target) {
      super(target);
    }

    @Override
    public void received(LinkId link, Envelope envelope) {
      if (recording) {
        received.add(envelope);
      }
      simulation.listeners().forEach(listener -> listener.received(SimulatedNode.this, envelope));
      super.received(link, envelope);
    }

    @Override
    public void receiving(LinkId link, int bytes) {
      if (seesProgress) {
        super.receiving(link, bytes);
      }
    }
  }
}
