// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.NodeEndpoints;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LoadedJoinBlock;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.participation.ChannelParticipation;
import dev.hearsay.application.participation.JoinBlockSource;
import dev.hearsay.application.recording.Recorder;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.startup.FullNode;
import dev.hearsay.application.startup.NodeStartup;
import dev.hearsay.application.startup.StallDetector;
import dev.hearsay.application.startup.StartupPlan;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.wiring.AssembledNode;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.bootstrap.wiring.HearsayModule;
import dev.hearsay.bootstrap.wiring.LedgerModule;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.LogModule;
import dev.hearsay.bootstrap.wiring.MetricsModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.delivery.Stall;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NodeObserver;
import dev.hearsay.ledger.JoinBlockDirectory;
import dev.hearsay.ledger.NumberedFile;
import dev.hearsay.ledger.ParticipationFiles;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the nodes of a process. The process runs one node at a time. Successive nodes share the
 * threads, metrics, channel ledgers and private data file, all of which are closed when this
 * factory is closed.
 */
final class NodeFactory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /**
   * The capacity of the event feed, which is enough for a few minutes of activity at two events per
   * block.
   */
  private static final int MAX_EVENTS = 5_000;

  private final Closer closer = new Closer();
  private final PeerSettings settings;
  private final NodeOptions options;
  private final AdapterModules adapters;
  private final NodeRuntime runtime = closer.register(new NodeRuntime());
  private final List<Module> shared = new ArrayList<>();
  private final Module overrides;
  private final ChannelParticipation participation;
  private final List<JoinBlock> initialChannels;
  private final ChannelManager channels;
  private final PublishedBlocks published = new PublishedBlocks();
  private final EventFeed events = new EventFeed(MAX_EVENTS);
  private final NodeObserver observer = new NodeObserver(events, Clock.systemUTC());
  private final SigningHealth signing = closer.register(new SigningHealth(Duration.ofSeconds(1)));
  private final StallDetector stallDetector = new StallDetector();
  private final SystemTime time = new SystemTime();
  private final PrometheusGossipMetrics metrics;
  private boolean hasStarted;

  /** The channels that {@link #reportUnusedOrderers} has reported. */
  private final Set<ChannelId> withUnusedOrderers = ConcurrentHashMap.newKeySet();

  /**
   * Creates the resources that the nodes share.
   *
   * @param overrides modules that replace or add bindings, such as listeners
   * @param keepsLedgers whether blocks are stored even if no block log is specified
   * @throws SetupException if a configured adapter does not exist
   */
  NodeFactory(
      PeerSettings settings,
      NodeOptions options,
      PrometheusGossipMetrics metrics,
      List<Module> overrides,
      boolean keepsLedgers) {
    this.settings = settings;
    this.options = options;
    this.metrics = metrics;
    this.overrides = Modules.combine(overrides);
    shared.add(new MetricsModule(metrics));
    // This initializes logging, which must not happen on two threads concurrently.
    shared.add(new LogModule("hearsay.node"));
    shared.add(new ListenerModule(options.tails()));
    shared.add(new ListenerModule(List.of(observer, signing, stallDetector)));
    try {
      this.adapters = new AdapterModules(settings, options.stop(), closer);
    } catch (RuntimeException | Error e) {
      closer.close();
      throw e;
    }
    shared.add(new ListenerModule(adapters.metrics()));
    LedgerModule ledgers = ledgers(keepsLedgers);
    shared.add(settings.backfills() ? ledgers : ledgers.withoutBackfill());
    shared.add(adapters.orderers());
    shared.add(adapters.privateData());
    Path directory = settings.channelDirectory();
    this.participation =
        new ChannelParticipation(
            new ParticipationFiles(DataDirectory.channels(settings.privateData().folder())),
            directory == null ? JoinBlockSource.none() : new JoinBlockDirectory(directory),
            options::requireRoomFor);
    this.initialChannels = participation.atStartup(options.channels());
    // The blocks are kept in memory, because operators overwrite their files with newer blocks.
    this.channels =
        closer.register(
            new ChannelManager(initialChannels.stream().map(LoadedJoinBlock::of).toList()));
  }

  private LedgerModule ledgers(boolean keepsLedgers) {
    if (options.blockLog() != null) {
      return LedgerModule.inFile(options.blockLog(), "--block-log");
    }
    return keepsLedgers
        ? LedgerModule.inDirectory(DataDirectory.ledgers(settings.privateData().folder()))
        : LedgerModule.none();
  }

  /** Returns the configured adapters. */
  AdapterModules adapters() {
    return adapters;
  }

  /** Returns the event feed that all nodes share. */
  EventFeed events() {
    return events;
  }

  /** Returns the observer of the current node. */
  NodeObserver observer() {
    return observer;
  }

  /** Returns the object that tracks whether the current node can sign. */
  SigningHealth signing() {
    return signing;
  }

  /** Returns the channels that make no progress. */
  List<Stall> stalls() {
    return stallDetector.stalls();
  }

  /** Returns the use case that decides which channels the nodes are in. */
  ChannelParticipation participation() {
    return participation;
  }

  /** Returns the configured channels that the first node must be able to join. */
  List<JoinBlock> initialChannels() {
    return initialChannels;
  }

  /** Returns the channel manager that all nodes share. */
  ChannelManager channels() {
    return channels;
  }

  /**
   * Reads the keys and certificates for a new node, without affecting the running node.
   *
   * @param port the port to listen on, or 0 for any free port
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP directory cannot be
   *     used
   * @throws dev.hearsay.domain.port.CommException if the TLS files cannot be used
   */
  Prepared prepare(int port) {
    List<Module> modules = new ArrayList<>(shared);
    modules.add(adapters.newCrypto());
    modules.add(adapters.transport(port));
    NodeEndpoints endpoints = settings.endpoints();
    Module node =
        new HearsayModule(
            new NodePlan(settings.node(), endpoints.internal(), endpoints.external()),
            new StartupPlan(endpoints.bootstrap(), channels, settings.delivery()),
            runtime,
            modules);
    return new Prepared(Assembly.injector(Modules.override(node).with(overrides)));
  }

  /** A node that has loaded its keys and certificates but has not been started. */
  final class Prepared {
    private final AssembledNode assembled;
    private final NodeStartup startup;
    private final TransportAdapter transport;

    private final Injector injector;

    private Prepared(Injector injector) {
      this.injector = injector;
      this.assembled = injector.getInstance(AssembledNode.class);
      this.startup = injector.getInstance(NodeStartup.class);
      this.transport = injector.getInstance(TransportAdapter.class);
    }

    /** Returns the injector that created the adapters. */
    Injector injector() {
      return injector;
    }

    /** Returns the adapters of the gossip node. */
    NodePorts ports() {
      return assembled.ports();
    }

    /** Returns the plan and the adapters with which the node would join its channels. */
    NodeStartup startup() {
      return startup;
    }

    /**
     * Starts the node. When this method returns, the node is accepting connections, has joined its
     * channels, and is connecting to its bootstrap peers.
     *
     * @param contacts additional peers to connect to
     * @throws SetupException if a channel cannot be joined, or a block log or recording cannot be
     *     used
     * @throws dev.hearsay.domain.port.CommException if the address cannot be used
     */
    ActiveNode start(List<Seed> contacts) {
      Closer own = new Closer();
      try {
        boolean isFirst = !hasStarted;
        hasStarted = true;
        NodeMaker maker = nodeMaker(own, isFirst);
        observer.starts(assembled.self(), assembled.crypto()::nameOf);
        own.register(observer::stopped);
        signing.watch(assembled.crypto()::sign);
        FullNode node = own.register(startup.serve(maker));
        GossipService service = node.service();
        if (!settings.endpoints().listed()) {
          // Hide before the first StateInfo, because some SDKs never forget a discovered peer.
          var ignored = service.listInServiceDiscovery(false);
        }
        node.joinChannels();
        if (isFirst) {
          checkChannels(node);
        }
        contacts.forEach(service::contact);
        published.republish(service);
        AdminBackend admin =
            new AdminBackend(
                node, participation, channels, published, NodeFactory.this::reportUnusedOrderers);
        int port = transport.port().getAsInt();
        ChannelStatuses statuses =
            new ChannelStatuses(assembled.self().pkiId(), channels, leaders(service, own));
        return new ActiveNode(
            service, assembled.self(), port, admin, statuses, () -> checkChannels(node), own);
      } catch (RuntimeException | Error e) {
        own.close();
        throw e;
      }
    }

    private DeclaredLeaders leaders(GossipService service, Closer own) {
      return own.register(
          new DeclaredLeaders(service, settings.delivery().election().leaderAliveThreshold()));
    }
  }

  /**
   * Returns a node factory. If a recording was requested, the factory records the node. A recording
   * covers a single node, so a replacement node is recorded to a file with a numeric suffix. If
   * that file cannot be written, the replacement runs without recording.
   *
   * @param closer closes the recording
   * @throws SetupException if the first recording already exists or cannot be written
   */
  private NodeMaker nodeMaker(Closer closer, boolean isFirst) {
    StrategyProvider strategies = adapters.strategies();
    Path recording = options.recording();
    if (recording == null) {
      return NodeMaker.withStrategy(strategies);
    }
    try {
      Path file = isFirst ? recording : NumberedFile.unused(recording, ".", 2);
      return closer.register(Recorder.to(file, strategies));
    } catch (UncheckedIOException e) {
      if (isFirst) {
        throw new SetupException("--record: " + e.getMessage(), e);
      }
      LOG.error("--record: {}; the node continues without a recording", e.getMessage());
      return NodeMaker.withStrategy(strategies);
    }
  }

  /** Joins the channels whose blocks have appeared, and finds those that make no progress. */
  private void checkChannels(FullNode node) {
    List<String> unusable = participation.joinAvailable(node.channels());
    reportUnusedOrderers();
    stallDetector.observe(unusable, channels.all(), node.service().view(), time.get());
    metrics.onStalls(stallDetector.stalls());
  }

  /** Tells the operator if newly joined channels have orderers that the node never contacts. */
  private void reportUnusedOrderers() {
    List<ChannelId> ordered =
        channels.all().stream()
            .filter(channel -> !channel.committer().orderers().orderers().isEmpty())
            .map(channel -> channel.joinBlock().channel())
            .filter(withUnusedOrderers::add)
            .toList();
    if (settings.delivery().leadership() == Leadership.NONE && !ordered.isEmpty()) {
      LOG.info(
          "the blocks of {} come from other peers only: to fetch them from the orderers as well,"
              + " set peer.gossip.orgLeader or peer.gossip.useLeaderElection to true",
          ordered);
    }
  }

  @Override
  public void close() {
    closer.close();
  }
}
