// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.cli.support.TemporaryDirectory;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.domain.connection.ConnectionSettings;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NodeObserver;
import dev.hearsay.http.report.ObservedNodes;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.platform.Threads;
import dev.hearsay.testkit.lab.load.DeliveryTracker;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A network of nodes from several organizations, all in one process. All nodes join one channel.
 * The first node of each organization is that organization's anchor peer and the bootstrap peer for
 * the organization's other nodes.
 *
 * <p>The constructor generates keys and creates the nodes. {@link #start} starts the nodes, and
 * {@link #close} stops them and deletes the keys. This class is not thread-safe.
 */
public final class LocalNetwork implements AutoCloseable {
  /** The channel that all nodes join. */
  public static final ChannelId CHANNEL = LocalChannel.NAME;

  private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(70);

  private final Closer closer = new Closer();
  private final NetworkPlan plan;
  private final NodeWiring wiring;
  private final Function<NodeSlot, List<GossipMetrics>> listeners;
  private final @Nullable EventFeed feed;
  private final Path folder;
  private final CryptoMaterial material;
  private final Map<String, LocalNode> nodes = new LinkedHashMap<>();
  private final List<NodeObserver> observers = new ArrayList<>();
  private final DeliveryTracker deliveries;
  private final ChannelFile genesis;
  private final LocalChannel channel;

  /** Completes when the nodes have accepted the last block. */
  private CompletionStage<?> published = CompletableFuture.completedStage(null);

  /**
   * The slot of the member that runs in a separate process, or null if the plan has no such member.
   */
  private final @Nullable NodeSlot separateSlot;

  /**
   * Creates a network without starting its nodes.
   *
   * @param wiring the node wiring, which is closed together with the network
   * @param listeners creates additional event listeners for each node
   * @param feed receives the events for the live map, or null if there is no map
   */
  public LocalNetwork(
      NetworkPlan plan,
      NodeWiring wiring,
      Function<NodeSlot, List<GossipMetrics>> listeners,
      @Nullable EventFeed feed) {
    this(plan, wiring, wiring::ports, listeners, feed);
  }

  /** Creates a network whose ports come from {@code ports}, which is given the number of nodes. */
  LocalNetwork(
      NetworkPlan plan,
      NodeWiring wiring,
      IntFunction<List<Integer>> ports,
      Function<NodeSlot, List<GossipMetrics>> listeners,
      @Nullable EventFeed feed) {
    this.plan = plan;
    this.wiring = closer.register(wiring);
    this.listeners = listeners;
    this.feed = feed;
    try {
      this.folder = closer.register(TemporaryDirectory.create()).path();
      this.material = new CryptoMaterial(folder, plan, wiring.keys());
      List<NodeSlot> slots = slots(ports.apply(plan.members()).iterator());
      this.separateSlot = plan.hasMemberProcess() ? removeSeparate(slots) : null;
      this.deliveries = new DeliveryTracker(slots.stream().map(NodeSlot::name).toList());
      this.genesis = material.channel(CHANNEL, org -> anchors(slots, org));
      this.channel = new LocalChannel(deliveries);
      slots.forEach(this::prepare);
    } catch (RuntimeException e) {
      closer.close();
      throw e;
    }
  }

  private List<NodeSlot> slots(Iterator<Integer> ports) {
    List<NodeSlot> slots = new ArrayList<>();
    for (int i = 0; i < plan.organizations().size(); i++) {
      NetworkPlan.Organization organization = plan.organizations().get(i);
      for (Member member : material.members(i)) {
        slots.add(slot(organization, member, ports.next()));
      }
    }
    return slots;
  }

  /**
   * Removes and returns the slot of the member that runs in a separate process. This slot is the
   * last one in the first organization.
   */
  private NodeSlot removeSeparate(List<NodeSlot> slots) {
    return slots.remove(plan.members(0) - 1);
  }

  /**
   * Creates a slot whose internal and external endpoints differ, so that tests can tell which of
   * the two endpoints another node has learned.
   */
  private static NodeSlot slot(NetworkPlan.Organization organization, Member member, int port) {
    return new NodeSlot(
        new OrgId(organization.mspId()),
        member,
        Endpoint.of("localhost", port),
        organization.visibleToOthers() ? Endpoint.of("127.0.0.1", port) : Endpoint.NONE);
  }

  /**
   * Returns an organization's first node as its anchor peer, or no anchor peers if that node has no
   * external endpoint.
   */
  private static List<Endpoint> anchors(List<NodeSlot> slots, OrgId org) {
    return slots.stream()
        .filter(slot -> slot.org().equals(org))
        .map(NodeSlot::externalEndpoint)
        .limit(1)
        .filter(endpoint -> !endpoint.isNone())
        .toList();
  }

  private void prepare(NodeSlot slot) {
    NodeStatistics statistics = new NodeStatistics();
    List<GossipMetrics> all =
        new ArrayList<>(List.of(statistics, deliveries.listenerOf(slot.name())));
    all.addAll(listeners.apply(slot));
    NodeObserver observer = feed == null ? null : new NodeObserver(feed, Clock.systemUTC());
    if (observer != null) {
      all.add(observer);
      observers.add(observer);
    }

    Path blockLog = plan.storesBlocks() ? blockLogOf(slot.name()) : null;
    Function<ChannelManager, NodeStartup> wire =
        channels -> {
          StartupPlan startup =
              new StartupPlan(
                  List.of(), channels, DeliveryClientSettings.defaults(Leadership.NONE));
          return wiring.wire(
              slot,
              nodeSettings(),
              plan.strategies(),
              startup,
              blockLog,
              all,
              channel.listenerOf(slot.name()));
        };
    nodes.put(
        slot.name(), new LocalNode(slot, statistics, genesis, plan.storesBlocks(), wire, observer));
  }

  /**
   * Returns the plan's settings with a longer dial timeout. The nodes in one process share a limit
   * on concurrent dials, so a dial may have to wait before it starts.
   */
  private NodeSettings nodeSettings() {
    ConnectionSettings connections = plan.settings().connections();
    return plan.settings()
        .with(
            connections.withDialing(
                connections.dialing().with(dialing -> dialing.timeout = DIAL_TIMEOUT)));
  }

  /** Returns all nodes, ordered by organization and number. */
  public List<LocalNode> nodes() {
    return List.copyOf(nodes.values());
  }

  /** Returns a thread-safe view of the nodes for the live map. */
  public ObservedNodes observed() {
    return new ObservedNodes(
        () -> nodes.values().stream().flatMap(node -> node.observed().stream()).toList(),
        List.copyOf(observers));
  }

  /** Returns the names of all nodes, ordered by organization and number. */
  public List<String> names() {
    return List.copyOf(nodes.keySet());
  }

  /** Returns the node called {@code name}, or empty if there is none. */
  public Optional<LocalNode> node(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /** Returns the name of the transport. */
  public String transport() {
    return wiring.transport();
  }

  /**
   * Starts all nodes one after another, then makes them all join the channel.
   *
   * @return the time at which the last node began starting, from {@link System#nanoTime}
   * @throws dev.hearsay.domain.port.CommException if a node cannot listen on its endpoint
   */
  public long start() {
    long lastStart = System.nanoTime();
    for (LocalNode node : nodes.values()) {
      lastStart = System.nanoTime();
      startWithBootstrap(node);
    }
    nodes.values().stream()
        .map(node ->
            CompletableFuture.runAsync(node::joinChannel, task -> Threads.start("startup", task)))
        .toList()
        .forEach(CompletableFuture::join);
    return lastStart;
  }

  /**
   * Returns the path of a node's block log, if the plan uses block logs. The file is deleted when
   * the network is closed.
   */
  public Path blockLogOf(String node) {
    return folder.resolve(node + ".blocks");
  }

  /**
   * Starts the node called {@code name}, using the first running node of its organization as its
   * bootstrap peer. Has no effect if the node is already running or does not exist.
   *
   * @throws dev.hearsay.domain.port.CommException if the node cannot listen on its endpoint, for
   *     example because the port is in use
   */
  public void start(String name) {
    node(name)
        .filter(node -> !node.isRunning())
        .ifPresent(node -> {
          startWithBootstrap(node);
          node.joinChannel();
        });
  }

  /**
   * Starts the member that runs in a separate process, with the same strategy and transport as the
   * other nodes. The process is killed when the network is closed.
   *
   * @throws IllegalStateException if the plan has no such member
   * @throws dev.hearsay.application.base.SetupException if this system has no Unix shell like the
   *     ones on Linux and macOS
   */
  public MemberProcess startMemberProcess(LabHost host) {
    NodeSlot slot = separateSlot;
    if (slot == null) {
      throw new IllegalStateException("not in the plan");
    }
    Endpoint bootstrap = nodes().getFirst().slot().internalEndpoint();
    return closer.register(
        MemberProcess.start(
            host,
            slot,
            bootstrap,
            genesis,
            Map.of("transport", wiring.transport(), "dissemination", plan.strategies().name())));
  }

  /**
   * Returns whether all running nodes in the organization of {@code member} see that member in the
   * channel.
   */
  public boolean isSeen(MemberProcess member) {
    return running().stream()
        .filter(node -> node.slot().org().equals(member.slot().org()))
        .allMatch(node -> LocalChannel.sees(node, member.slot()));
  }

  /** Stops the node called {@code name} without notifying other nodes. */
  public void kill(String name) {
    node(name).ifPresent(LocalNode::kill);
  }

  /**
   * Pauses the node called {@code name}, as if its process had hung. The node's links stay open,
   * but it does not send or respond to any messages. If a block is being published, this method
   * waits for the publication to finish before pausing the node. Has no effect if the node is not
   * running.
   */
  public void pause(String name) {
    published
        .handle((accepted, failure) -> Optional.ofNullable(failure))
        .toCompletableFuture()
        .join();
    node(name).ifPresent(LocalNode::pause);
  }

  /** Resumes the node called {@code name} if it is paused. */
  public void resume(String name) {
    node(name).ifPresent(LocalNode::resume);
  }

  private void startWithBootstrap(LocalNode node) {
    GossipService service = node.start();
    running().stream()
        .filter(other -> other != node && other.slot().org().equals(node.slot().org()))
        .findFirst()
        .map(LocalNode::slot)
        .map(NodeSlot::internalEndpoint)
        .ifPresent(endpoint -> service.connect(new Seed.Bootstrap(endpoint)));
  }

  /** Returns how long a node can go without a heartbeat before it is declared dead. */
  public Duration deadAfter() {
    return plan.settings().discovery().aliveExpirationTimeout();
  }

  /** Returns how many pairs of running, unpaused nodes have discovered each other. */
  public FormationProgress membershipProgress() {
    return FormationProgress.ofMembership(running());
  }

  /** Returns the nodes that are running and not paused. */
  public List<LocalNode> running() {
    return nodes.values().stream().filter(node -> node.isRunning() && !node.isPaused()).toList();
  }

  /**
   * Returns how many pairs of running nodes within an organization see each other in the channel.
   */
  public FormationProgress channelProgress() {
    return FormationProgress.ofChannel(running());
  }

  /** Returns the tracker for all block deliveries. */
  public DeliveryTracker deliveries() {
    return deliveries;
  }

  /** Returns the sum of a counter across all nodes. */
  public long sum(ToLongFunction<NodeStatistics> count) {
    return nodes.values().stream().map(LocalNode::statistics).mapToLong(count).sum();
  }

  /** Returns the number of rejections across all nodes, by reason. */
  public Map<Rejection, Long> rejections() {
    Map<Rejection, Long> sum = new EnumMap<>(Rejection.class);
    for (LocalNode node : nodes.values()) {
      node.statistics()
          .rejections()
          .forEach((reason, count) -> sum.merge(reason, count, Long::sum));
    }
    return sum;
  }

  /**
   * Returns a function that creates the channel's next signed block, given its payload size in
   * bytes. Numbering starts at 1.
   */
  public IntFunction<Content.Payload> blockMaker() {
    return blockMaker(0);
  }

  /**
   * Works like {@link #blockMaker()}, but uses endorsed transactions unless {@code clients} is 0.
   */
  public IntFunction<Content.Payload> blockMaker(int clients) {
    return material.blockMaker(genesis, clients);
  }

  /**
   * Publishes a block through the first running, unpaused node of each organization.
   *
   * @return a stage that completes when these nodes can accept another block
   */
  public CompletionStage<?> publish(Content.Payload block) {
    Map<OrgId, LocalNode> leaders = new LinkedHashMap<>();
    running().forEach(node -> leaders.putIfAbsent(node.slot().org(), node));
    published = channel.publish(block, List.copyOf(leaders.values()));
    return published;
  }

  @Override
  public void close() {
    nodes.values().forEach(LocalNode::kill);
    closer.close();
  }
}
