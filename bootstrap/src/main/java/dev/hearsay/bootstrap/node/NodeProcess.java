// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Module;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.application.admin.HttpAddress;
import dev.hearsay.application.admin.LedgerInfo;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.participation.JoinOutcome;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettings.LocalMsp;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.bootstrap.log.LogbackLevels;
import dev.hearsay.cli.node.NodeLauncher;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.http.admin.AdminServer;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.NodeRoutes;
import dev.hearsay.http.operations.OperationsEndpoint;
import dev.hearsay.http.operations.ProcessInfo;
import dev.hearsay.http.operations.ProgramVersion;
import dev.hearsay.http.report.ObservedNode;
import dev.hearsay.http.report.ObservedNodes;
import dev.hearsay.metrics.CertificateMetrics;
import dev.hearsay.metrics.MetricsEndpoint;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node together with everything it needs: threads, adapters, channels, the operations endpoint
 * and the admin API. When this object is closed, the node is stopped before everything else.
 *
 * <p>A node with a new certificate is a different member of the network. When the key and
 * certificate files change, the process therefore replaces the node with a new one at the same
 * address. The new node takes over the channels' ledgers. Admin API requests wait during the
 * replacement.
 */
public final class NodeProcess implements NodeLauncher.Launched {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The interval between two checks of the channels. */
  private static final int POLL_SECONDS = 1;

  private final Closer closer = new Closer();
  private final PeerSettings settings;

  /** Whether the node uses its data directory. A node that has never had a channel may not. */
  private volatile boolean hasData;

  private final NodeFactory factory;
  private final PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();
  private final ProcessInfo process =
      new ProcessInfo(
          ProgramVersion.of(NodeProcess.class),
          LogLibrary.isLogback() ? new LogbackLevels() : null);
  private final CredentialWatcher credentials;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Requests hold the read lock. The write lock is held while the node is being replaced. */
  private final ReadWriteLock inUse = new ReentrantReadWriteLock(true);

  private volatile ActiveNode node;

  private NodeProcess(PeerSettings settings, NodeOptions options, List<Module> more) {
    this.settings = settings;
    this.hasData =
        !options.channels().isEmpty()
            || settings.channelDirectory() != null
            || Files.isDirectory(DataDirectory.channels(settings.privateData().folder()));
    claimData();
    try {
      this.factory =
          closer.register(
              new NodeFactory(settings, options, metrics, more, settings.keepsLedgers()));
      this.credentials =
          new CredentialWatcher(
              new CredentialFiles(settings),
              Clock.systemUTC(),
              this::prepareReplacement,
              this::fail);
      NodeFactory.Prepared first = factory.prepare(settings.listen().port());
      CertificateMetrics.register(metrics, Clock.systemUTC(), credentials::expirations);
      OperationsEndpoint.start(
              settings.operations(),
              process,
              MetricsEndpoint.handler(metrics),
              () -> running().map(ActiveNode::service),
              factory.signing()::problem,
              factory::stalls)
          .ifPresent(closer::register);
      this.node = first.start(List.of());
      closer.register(() -> node.close());
      watch(node);
      serveAdmin();
      closer.register(credentials).start();
      watchChannels();
    } catch (RuntimeException | Error e) {
      closer.close();
      throw e;
    }
  }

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
  static NodeProcess start(PeerSettings settings, NodeOptions options) {
    return start(settings, options, List.of());
  }

  /**
   * Starts a node like {@link #start(PeerSettings, NodeOptions)}, with modules that override
   * bindings.
   */
  static NodeProcess start(PeerSettings settings, NodeOptions options, List<Module> more) {
    return new NodeProcess(settings, options, more);
  }

  /**
   * Records the owner of the data directory. This is repeated after a certificate renewal, because
   * the new certificate may have a different name.
   */
  private void claimData() {
    if (hasData) {
      LocalMsp msp = settings.msp();
      DataDirectory.claim(settings.privateData().folder(), msp.id(), msp.folder());
    }
  }

  /** Claims the data directory for a node that is about to write to it, and returns its path. */
  private synchronized Path useDataDirectory() {
    if (!hasData) {
      hasData = true;
      claimData();
    }
    return settings.privateData().folder();
  }

  /**
   * Polls the channels and the channel directory. File system notifications are not available for
   * network volumes, or for a directory that does not exist yet.
   */
  private void watchChannels() {
    ScheduledExecutorService thread =
        closer.register(
            Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("hearsay-channels").factory()));
    Runnable poll =
        () -> {
          inUse.readLock().lock();
          try {
            node.checkChannels().run();
          } catch (RuntimeException | Error bug) {
            fail(bug);
          } finally {
            inUse.readLock().unlock();
          }
        };
    var ignored = thread.scheduleWithFixedDelay(poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Starts the admin API. If no address is configured and the default address is in use, the node
   * runs without an admin API.
   */
  private void serveAdmin() {
    switch (settings.admin().address()) {
      case HttpAddress.Off ignored -> {}
      case HttpAddress.On(var listen, var key) -> closer.register(adminServer(listen, key));
      case HttpAddress.Default(var listen, var key) -> {
        try {
          closer.register(adminServer(listen, key));
        } catch (SetupException inUse) {
          LOG.warn(
              "{} is in use, so this node has no admin API: set {} to another address, or to off",
              listen,
              key);
        }
      }
    }
  }

  private AdminServer adminServer(ListenAddress listen, String key) {
    Map<String, HttpHandler> state = new HashMap<>(NodeRoutes.of(this::observed, process));
    state.putAll(
        MapRoutes.of(
            factory.observer().nameOf(node.self().pkiId()),
            new ObservedNodes(() -> observed().stream().toList()),
            factory.events()));
    return AdminServer.start(
        listen,
        key,
        settings.admin(),
        this::useDataDirectory,
        new CurrentNode(),
        HeapLimits.ofThisProcess().largestBlock(settings.transport().limits().sizes().receive()),
        state);
  }

  private Optional<ObservedNode> observed() {
    return running()
        .map(running ->
            new ObservedNode(
                running.service(), factory.observer(), running.channels(), factory::stalls));
  }

  /**
   * Executes requests on the running node. During a replacement, requests wait for the new node.
   */
  private final class CurrentNode implements AdminServer.Backend {
    @Override
    public Optional<LedgerInfo> ledger(ChannelId channel) {
      return withNode(admin -> admin.ledger(channel));
    }

    @Override
    public Optional<String> publish(ChannelId channel, Bytes block) {
      return withNode(admin -> admin.publish(channel, block));
    }

    @Override
    public JoinOutcome join(ChannelId channel, Bytes block) {
      var ignored = useDataDirectory();
      return withNode(admin -> admin.join(channel, block));
    }

    @Override
    public boolean leave(ChannelId channel) {
      return withNode(admin -> admin.leave(channel));
    }
  }

  private <T> T withNode(Function<AdminBackend, T> request) {
    inUse.readLock().lock();
    try {
      return request.apply(node.admin());
    } finally {
      inUse.readLock().unlock();
    }
  }

  // ---- Renewing keys and certificates

  @Override
  public CompletionStage<Void> renew() {
    return credentials.request();
  }

  private Runnable prepareReplacement() {
    NodeFactory.Prepared next = factory.prepare(node.port());
    return () -> replaceWith(next);
  }

  private void replaceWith(NodeFactory.Prepared next) {
    inUse.writeLock().lock();
    try {
      List<Seed> contacts = node.contacts();
      node.close();
      metrics.onNodeEnded();
      node = next.start(contacts);
      watch(node);
      claimData();
    } catch (RuntimeException e) {
      fail(
          new SetupException(
              "it cannot continue with its new keys and certificates: " + e.getMessage(), e));
      throw e;
    } finally {
      inUse.writeLock().unlock();
    }
    LOG.info("new keys and certificates are in use: {}", introduction());
  }

  // ---- State

  private void watch(ActiveNode started) {
    var ignored =
        started
            .service()
            .termination()
            .whenComplete((ignored2, bug) -> {
              if (bug != null) {
                fail(bug);
              }
            });
  }

  private void fail(Throwable reason) {
    ended.completeExceptionally(reason);
  }

  /**
   * Returns the current node, waiting if it is being replaced. Returns empty until the first node
   * has started.
   */
  private Optional<ActiveNode> running() {
    inUse.readLock().lock();
    try {
      return Optional.ofNullable(node);
    } finally {
      inUse.readLock().unlock();
    }
  }

  /** Returns the current node, which changes when the certificates are renewed. */
  public GossipService service() {
    return node.service();
  }

  @Override
  public CompletionStage<Object> termination() {
    return CompletableFuture.anyOf(ended, factory.channels().failure().toCompletableFuture());
  }

  @Override
  public boolean hasFailed() {
    return node.service().hasFailed()
        || ended.isCompletedExceptionally()
        || factory.channels().failure().toCompletableFuture().isCompletedExceptionally();
  }

  @Override
  public boolean hasChannels() {
    return !factory.channels().isEmpty();
  }

  @Override
  public String introduction() {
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
