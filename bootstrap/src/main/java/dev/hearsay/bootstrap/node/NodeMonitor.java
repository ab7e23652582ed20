// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Module;
import com.google.inject.util.Modules;
import com.sun.net.httpserver.HttpHandler;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.service.GuardedCrypto;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.gossip.PrometheusModule;
import dev.hearsay.bootstrap.log.LogLibrary;
import dev.hearsay.bootstrap.log.LogbackLevels;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.LogModule;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.http.admin.AdminServer;
import dev.hearsay.http.admin.MapRoutes;
import dev.hearsay.http.admin.NodeRoutes;
import dev.hearsay.http.operations.OperationsEndpoint;
import dev.hearsay.http.operations.ProcessInfo;
import dev.hearsay.http.operations.ProgramVersion;
import dev.hearsay.http.report.EventFeed;
import dev.hearsay.http.report.NodeObserver;
import dev.hearsay.http.report.ObservedNode;
import dev.hearsay.http.report.ObservedNodes;
import dev.hearsay.metrics.CertificateMetrics;
import dev.hearsay.metrics.MetricsEndpoint;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.peer.admin.HttpAddress;
import dev.hearsay.peer.operate.NodeGeneration;
import dev.hearsay.peer.operate.NodeHolder;
import dev.hearsay.peer.operate.PeerAdministration;
import dev.hearsay.peer.operate.SuperviseChannels;
import dev.hearsay.peer.startup.ReadinessMonitor;
import dev.hearsay.peer.startup.StallDetector;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the nodes of a process, and shows their state at the operations endpoint and in the
 * admin API. Both servers stay up while a node is replaced.
 */
final class NodeMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /**
   * The capacity of the event feed, which is enough for a few minutes of activity at two events per
   * block.
   */
  private static final int MAX_EVENTS = 5_000;

  private final PeerSettings settings;
  private final NodeHolder current;
  private final PrometheusGossipMetrics metrics = new PrometheusGossipMetrics();
  private final EventFeed events = new EventFeed(MAX_EVENTS);
  private final NodeObserver observer = new NodeObserver(events, Clock.systemUTC());
  private final SigningHealth signing = new SigningHealth(Duration.ofSeconds(1));
  private final StallDetector stallDetector = new StallDetector();
  private final ReadinessMonitor readiness;
  private final ProcessInfo process =
      new ProcessInfo(
          ProgramVersion.of(NodeProcess.class),
          LogLibrary.isLogback() ? new LogbackLevels() : null);

  NodeMonitor(PeerSettings settings, NodeHolder current) {
    this.settings = settings;
    this.current = current;
    this.readiness =
        new ReadinessMonitor(
            settings.delivery().timeouts().connectTimeout(), settings.endpoints().mayStartFirst());
  }

  // ---- Observing

  /** Returns the modules through which a node reports its events. */
  List<Module> listeners(NodeOptions options) {
    return List.of(
        // The metrics outlive a node, which is replaced when its certificates change.
        Modules.override(new PrometheusModule())
            .with(binder -> binder.bind(PrometheusGossipMetrics.class).toInstance(metrics)),
        // This initializes logging, which must not happen on two threads concurrently.
        new LogModule("hearsay.node"),
        new ListenerModule(options.tails(), options.tails()),
        new ListenerModule(List.of(observer, signing, readiness)));
  }

  /** Observes a node that is about to start, until the result is closed. */
  AutoCloseable observe(SelfDescription self, MessageCryptoService crypto) {
    observer.starts(self, crypto::nameOf);
    signing.watch(message -> GuardedCrypto.signWith(crypto, message));
    return observer::stopped;
  }

  /** Returns the observers behind {@code /readyz} and the metric of stalled channels. */
  SuperviseChannels.Health health() {
    return new SuperviseChannels.Health(
        stallDetector, readiness, new SystemTime(), metrics::onStalls);
  }

  // ---- Serving

  /** Starts the operations endpoint, unless it is off. This does not need a running node. */
  Optional<? extends AutoCloseable> serveOperations(CredentialWatcher credentials) {
    CertificateMetrics.register(metrics, Clock.systemUTC(), credentials::validities);
    return OperationsEndpoint.start(
        settings.operations(),
        process,
        MetricsEndpoint.handler(metrics),
        () -> current.find().map(NodeGeneration::service),
        signing::problem,
        readiness::problems);
  }

  /**
   * Starts the admin API, unless it is off. If no address is configured and the default address is
   * in use, the node runs without an admin API.
   */
  Optional<AdminServer> serveAdmin(PeerAdministration peer, DataOwnership data) {
    return switch (settings.admin().address()) {
      case HttpAddress.Off _ -> Optional.empty();
      case HttpAddress.On(var listen, var key) -> Optional.of(adminServer(listen, key, peer, data));
      case HttpAddress.Default(var listen, var key) -> {
        try {
          yield Optional.of(adminServer(listen, key, peer, data));
        } catch (SetupException inUse) {
          LOG.warn(
              "{} is in use, so this node has no admin API: set {} to another address, or to off",
              listen,
              key);
          yield Optional.empty();
        }
      }
    };
  }

  private AdminServer adminServer(
      ListenAddress listen, String key, PeerAdministration peer, DataOwnership data) {
    Map<String, HttpHandler> state = new HashMap<>(NodeRoutes.of(this::observed, process));
    state.putAll(
        MapRoutes.of(
            observer.nameOf(current.get().self().pkiId()),
            new ObservedNodes(() -> observed().stream().toList(), List.of(observer)),
            events));
    return AdminServer.start(
        listen,
        key,
        settings.admin(),
        data::directory,
        peer,
        HeapLimits.ofThisProcess().largestBlock(settings.transport().limits().sizes().receive()),
        state);
  }

  private Optional<ObservedNode> observed() {
    return current
        .find()
        .map(running ->
            new ObservedNode(
                running.service(), observer, running.statuses(), stallDetector::stalls));
  }

  @Override
  public void close() {
    signing.close();
  }
}
