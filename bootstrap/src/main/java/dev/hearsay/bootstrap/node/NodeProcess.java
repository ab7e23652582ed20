// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.bootstrap.wiring.HearsayModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.bootstrap.wiring.ParticipationModule;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.NodeEndpoints;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.SharedJoinBlock;
import dev.hearsay.peer.operate.AdministerChannels;
import dev.hearsay.peer.operate.ChannelStatuses;
import dev.hearsay.peer.operate.NodeFactory;
import dev.hearsay.peer.operate.NodeGeneration;
import dev.hearsay.peer.operate.NodeHolder;
import dev.hearsay.peer.operate.PeerAdministration;
import dev.hearsay.peer.operate.PublishedBlocks;
import dev.hearsay.peer.operate.ReplaceNode;
import dev.hearsay.peer.operate.SuperviseChannels;
import dev.hearsay.peer.participation.ChannelParticipation;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.platform.Threads;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the node of {@code hearsay node}, together with everything it needs, and stops it all in
 * reverse order.
 *
 * <p>This class only wires: {@link AdministerChannels}, {@link SuperviseChannels} and {@link
 * ReplaceNode} make the decisions. Successive nodes share the threads, metrics, channel ledgers and
 * private data file.
 */
public final class NodeProcess implements NodeLauncher.Launched {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The interval between two checks of the channels. */
  private static final int POLL_SECONDS = 1;

  private final Closer closer;
  private final NodeHolder current = new NodeHolder();
  private final PublishedBlocks published = new PublishedBlocks(new FabricBlockFormat());
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final ReplaceNode nodes =
      new ReplaceNode(current, new Replacements(), published, this::statusesOf, this::fail);
  private final PeerSettings settings;
  private final List<Module> overrides;
  private final DataOwnership data;
  private final NodeRuntime runtime;
  private final NodeMonitor monitor;
  private final AdapterModules adapters;

  /**
   * Releases the running node's plugins. The channels use its crypto adapter until they have
   * another.
   */
  private volatile Closer cryptoInUse = new Closer();

  /** Releases the plugins of a replacement that has been prepared, but has not started. */
  private volatile Closer nextCrypto = new Closer();

  private final CredentialWatcher credentials;

  @SuppressWarnings("NullAway.Init") // Set by serve() while the keys are loading.
  private ChannelManager channels;

  /**
   * Starts a node. When this method returns, the node is accepting connections, has joined its
   * channels, and is connecting to its bootstrap peers.
   *
   * @throws SetupException if metrics cannot be served, a channel cannot be joined, or a block log
   *     or recording cannot be used
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP directory cannot be
   *     used
   * @throws dev.hearsay.domain.port.CommException if the TLS files or the address cannot be used
   */
  public static NodeProcess start(PeerSettings settings, NodeOptions options) {
    return start(settings, options, List.of());
  }

  /**
   * Starts a node like {@link #start(PeerSettings, NodeOptions)}, with modules that override
   * bindings.
   */
  static NodeProcess start(PeerSettings settings, NodeOptions options, List<Module> overrides) {
    Closer closer = new Closer();
    try {
      NodeProcess process = new NodeProcess(settings, options, overrides, closer);
      process.serve(options);
      return process;
    } catch (Throwable e) {
      closer.closeAfter(e);
      throw e;
    }
  }

  private NodeProcess(
      PeerSettings settings, NodeOptions options, List<Module> overrides, Closer closer) {
    this.closer = closer;
    this.settings = settings;
    this.overrides = overrides;
    this.data = new DataOwnership(settings, options);

    this.runtime = closer.register(new NodeRuntime());
    runtime.disableExpiryReminders();
    this.monitor = closer.register(new NodeMonitor(settings, current));
    Closer adapterResources = closer.register(new Closer());
    this.adapters =
        new AdapterModules(
            settings,
            options,
            monitor.listeners(options),
            settings.keepsLedgers(),
            adapterResources.register(new GrpcTransports()),
            adapterResources);
    this.credentials =
        new CredentialWatcher(
            new CredentialFiles(settings), Clock.systemUTC(), nodes::prepare, this::fail);
  }

  /** Starts the servers, the first node and the background checks. */
  private void serve(NodeOptions options) {
    data.claim();
    closer.register(() -> cryptoInUse.close());
    closer.register(() -> nextCrypto.close());
    // The keys start loading here, in parallel with the next steps.
    List<Module> modules = adapters.forNode(settings.listen().port(), cryptoInUse);
    ChannelParticipation participation = participation(settings, options);
    // The blocks are kept in memory, because operators overwrite their files with newer blocks.
    ConfigurationPool pool = new ConfigurationPool();
    channels =
        closer.register(
            new ChannelManager(
                participation.atStartup(options.channels()).stream()
                    .map(start -> SharedJoinBlock.load(start, pool))
                    .toList()));
    SuperviseChannels supervisor =
        new SuperviseChannels(
            channels, participation, settings.delivery().leadership(), monitor.health());
    WiredNode first = new WiredNode(modules, /* isFirst= */ true);
    monitor.serveOperations(credentials).ifPresent(closer::register);
    nodes.startFirst(first, supervisor);
    closer.register(() -> current.get().close());
    PeerAdministration admin =
        new AdministerChannels(
            current,
            channels,
            participation,
            supervisor,
            published,
            block -> ChannelFile.parse("the join block", block, SignatureProvider::hashNamed),
            data::directory);
    monitor.serveAdmin(admin, data).ifPresent(closer::register);
    closer.register(credentials).start();
    closer.register(poll(supervisor));
  }

  /** Creates the use case that decides which channels the nodes are in. */
  static ChannelParticipation participation(PeerSettings settings, NodeOptions options) {
    Path commands = DataDirectory.channels(settings.privateData().folder());
    return Guice.createInjector(
            new ParticipationModule(commands, settings.channelDirectory(), options::requireRoomFor))
        .getInstance(ChannelParticipation.class);
  }

  /**
   * Repeats the check of the channels until the result is closed. File system notifications are not
   * available for network volumes, or for a directory that does not exist yet.
   */
  private AutoCloseable poll(SuperviseChannels supervisor) {
    ScheduledExecutorService thread = Threads.timer("participation");
    Runnable poll =
        () -> {
          try {
            current.use(node -> {
              supervisor.check(node.full());
              return node;
            });
          } catch (RuntimeException | Error bug) {
            fail(bug);
          }
        };
    var _ = thread.scheduleWithFixedDelay(poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    return thread;
  }

  /** Returns the composition root of a configured node. */
  static HearsayModule hearsayModule(
      PeerSettings settings, ChannelManager channels, NodeRuntime runtime, List<Module> adapters) {
    NodeEndpoints endpoints = settings.endpoints();
    return new HearsayModule(
        new NodePlan(settings.node(), endpoints.internal(), endpoints.external()),
        new StartupPlan(endpoints.bootstrap(), channels, settings.delivery()),
        runtime,
        adapters);
  }

  /** A node whose adapters Guice has created. */
  private final class WiredNode implements NodeFactory.Prepared {
    private final Injector injector;
    private final SelfDescription self;
    private final boolean isFirst;

    WiredNode(List<Module> modules, boolean isFirst) {
      Module node = hearsayModule(settings, channels, runtime, modules);
      this.injector = Assembly.injector(Modules.override(node).with(overrides));
      this.self = injector.getInstance(SelfDescription.class);
      this.isFirst = isFirst;
    }

    @Override
    public SelfDescription self() {
      return self;
    }

    @Override
    public FullNode serve(Closer own) {
      NodeMaker maker = adapters.nodeMaker(own, isFirst);
      own.register(monitor.observe(self, injector.getInstance(NodePorts.class).crypto()));
      return own.register(injector.getInstance(NodeStartup.class).serve(maker));
    }

    @Override
    public int port() {
      return injector.getInstance(TransportAdapter.class).port().getAsInt();
    }
  }

  /** Wires the nodes that follow the first one. */
  private final class Replacements implements NodeFactory {
    @Override
    public Prepared prepare(int port) {
      nextCrypto.close();
      return new WiredNode(adapters.forNode(port, nextCrypto), /* isFirst= */ false);
    }

    @Override
    public void replaced() {
      Closer previous = cryptoInUse;
      cryptoInUse = nextCrypto;
      nextCrypto = new Closer();
      previous.close();
      data.claim();
      LOG.info("new keys and certificates are in use: {}", introduction());
    }
  }

  private ChannelStatuses statusesOf(PkiId self) {
    return new ChannelStatuses(self, channels, settings.delivery().election(), System::nanoTime);
  }

  // ---- State

  @Override
  public CompletionStage<Void> renew() {
    return credentials.request();
  }

  private void fail(Throwable reason) {
    ended.completeExceptionally(reason);
  }

  /** Returns the current node, which changes when the certificates are renewed. */
  public GossipService service() {
    return current.get().service();
  }

  @Override
  public CompletionStage<Object> termination() {
    return CompletableFuture.anyOf(ended, channels.failure().toCompletableFuture());
  }

  @Override
  public boolean hasFailed() {
    return service().hasFailed()
        || ended.isCompletedExceptionally()
        || channels.failure().toCompletableFuture().isCompletedExceptionally();
  }

  @Override
  public boolean hasChannels() {
    return !channels.isEmpty();
  }

  @Override
  public boolean replay(ChannelId channel, long number, CommitListener listener) {
    return channels.replay(channel, number, listener);
  }

  @Override
  public String introduction() {
    NodeGeneration node = current.get();
    return "serving at %s as %s of %s"
        .formatted(
            new ListenAddress(settings.listen().host(), node.port()),
            node.self().pkiId(),
            node.self().org());
  }

  @Override
  public void close() {
    try {
      closer.close();
    } finally {
      ended.complete(null);
    }
  }
}
