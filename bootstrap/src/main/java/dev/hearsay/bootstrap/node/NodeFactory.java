// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import com.google.inject.Module;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.ledger.DataFolder;
import dev.hearsay.bootstrap.ledger.LedgerLocation;
import dev.hearsay.bootstrap.ledger.NodeChannels;
import dev.hearsay.bootstrap.observation.EventFeed;
import dev.hearsay.bootstrap.observation.NodeObserver;
import dev.hearsay.bootstrap.settings.DeliveryClientSettings.Leadership;
import dev.hearsay.bootstrap.start.NodeStartup;
import dev.hearsay.bootstrap.wiring.AssembledNode;
import dev.hearsay.bootstrap.wiring.Assembly;
import dev.hearsay.bootstrap.wiring.CodecModule;
import dev.hearsay.bootstrap.wiring.ListenerModule;
import dev.hearsay.bootstrap.wiring.LogModule;
import dev.hearsay.bootstrap.wiring.MetricsModule;
import dev.hearsay.bootstrap.wiring.NodeModule;
import dev.hearsay.bootstrap.wiring.NodePlan;
import dev.hearsay.bootstrap.wiring.TransportAdapterModule;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the nodes of a process, of which there is one at a time. They share threads, metrics, the
 * ledgers of the channels and the file with private data, which are closed with this factory.
 */
final class NodeFactory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** Those of some minutes; a block takes two. */
  private static final int MAX_EVENTS = 5_000;

  private final Closer closer = new Closer();
  private final PeerSettings settings;
  private final NodeOptions options;
  private final NodeAdapters adapters;
  private final List<Module> shared = new ArrayList<>();
  private final NodeChannels channels;
  private final NodeStartup startup;
  private final PublishedBlocks published = new PublishedBlocks();
  private final EventFeed events = new EventFeed(MAX_EVENTS);
  private final NodeObserver observer = new NodeObserver(events, Clock.systemUTC());
  private final SigningHealth signing = closer.register(new SigningHealth(Duration.ofSeconds(1)));
  private @Nullable TransientStore privateData;
  private boolean hasStarted;

  /**
   * Creates what the nodes share.
   *
   * @param more further modules, such as listeners
   * @param keepsLedgers whether blocks are stored although no block log is named
   * @throws SetupException if there is no adapter with a configured name
   */
  NodeFactory(
      PeerSettings settings,
      NodeOptions options,
      PrometheusGossipMetrics metrics,
      List<Module> more,
      boolean keepsLedgers) {
    this.settings = settings;
    this.options = options;
    NodePlan plan =
        new NodePlan(
            settings.node(), settings.endpoints().internal(), settings.endpoints().external());
    // initializes logging, which must not happen in two threads at once
    LogModule log = new LogModule("hearsay.node");
    shared.add(new NodeModule(plan, closer.register(new NodeRuntime())));
    shared.add(new CodecModule());
    shared.add(new MetricsModule(metrics));
    shared.add(log);
    shared.add(new ListenerModule(options.tails()));
    shared.add(new ListenerModule(List.of(observer, signing)));
    shared.addAll(more);
    try {
      this.adapters = new NodeAdapters(settings, options.stop(), closer);
    } catch (RuntimeException | Error e) {
      closer.close();
      throw e;
    }
    shared.add(new ListenerModule(adapters.metrics()));
    this.channels = closer.register(newChannels(keepsLedgers));
    this.startup =
        new NodeStartup(
            settings.endpoints().bootstrap(),
            channels,
            settings.delivery(),
            adapters::grpcTransports);
  }

  private NodeChannels newChannels(boolean keepsLedgers) {
    boolean isWanted = keepsLedgers && options.blockLog() == null && !options.channels().isEmpty();
    List<LedgerLocation> ledgers =
        isWanted
            ? LedgerLocation.inFolder(
                DataFolder.ledgers(settings.privateData().folder()), options.channels())
            : options.ledgers();
    return new NodeChannels(new OrgId(settings.msp().id()), ledgers, options.appendListeners());
  }

  /** The events of all nodes. */
  EventFeed events() {
    return events;
  }

  /** What the current node has reported. */
  NodeObserver observer() {
    return observer;
  }

  /** Whether the current node can sign. */
  SigningHealth signing() {
    return signing;
  }

  /** The channels of all nodes. */
  NodeChannels channels() {
    return channels;
  }

  /**
   * Reads the keys and certificates of a new node. This does not concern a node that runs.
   *
   * @param port where it will serve; 0 for any free port
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP folder cannot be used
   * @throws dev.hearsay.domain.port.CommException if the TLS files cannot be used
   */
  Prepared prepare(int port) {
    List<Module> modules = new ArrayList<>(shared);
    modules.add(adapters.newCrypto());
    TransportAdapter transport = adapters.transport(port);
    modules.add(new TransportAdapterModule(transport));
    return new Prepared(Assembly.assemble(modules), transport);
  }

  /** A node that has its keys and certificates, and was not started yet. */
  final class Prepared {
    private final AssembledNode assembled;
    private final TransportAdapter transport;

    private Prepared(AssembledNode assembled, TransportAdapter transport) {
      this.assembled = assembled;
      this.transport = transport;
    }

    /** The node with its adapters. */
    AssembledNode assembled() {
      return assembled;
    }

    /**
     * Starts the node. When this method returns, it serves and has joined its channels, and is
     * connecting to its bootstrap peers.
     *
     * @param contacts further peers to which it connects
     * @throws SetupException if a channel cannot be joined, or a block log or recording cannot be
     *     used
     * @throws dev.hearsay.domain.port.CommException if the address cannot be used
     */
    NodeInstance start(List<Seed> contacts) {
      Closer own = new Closer();
      try {
        boolean isFirst = !hasStarted;
        hasStarted = true;
        NodeMaker maker = options.nodeMaker(adapters.strategies(), own, isFirst);
        observer.starts(assembled.self(), assembled.crypto()::nameOf);
        own.register(observer::stopped);
        signing.watch(assembled.crypto()::sign);
        NodeStartup.Started node =
            startup.start(
                () -> assembled.start(maker),
                assembled.cryptoAdapter(),
                service -> privateDataHandler(service, own)::committed,
                own);
        if (isFirst) {
          reportUnusedOrderers();
        }
        GossipService service = node.service();
        contacts.forEach(service::connect);
        published.repeat(service);
        NodeAdmin admin = new NodeAdmin(service, node.publisher(), channels, published);
        int port = transport.port().getAsInt();
        ChannelStatuses statuses =
            new ChannelStatuses(
                assembled.self().pkiId(), channels, leaders(service, own), node.deliveries());
        return new NodeInstance(service, assembled.self(), port, admin, statuses, own);
      } catch (RuntimeException | Error e) {
        own.close();
        throw e;
      }
    }

    private DeclaredLeaders leaders(GossipService service, Closer own) {
      return own.register(
          new DeclaredLeaders(service, settings.delivery().election().leaderAliveThreshold()));
    }

    /** Nobody sends private data to a node without channels, so it needs no place for them. */
    private PrivateDataHandler privateDataHandler(GossipService service, Closer own) {
      return own.register(
          NodePrivateData.handle(
              service, assembled.crypto(), privateData(), settings.privateData()));
    }
  }

  /** Tells the operator if there are orderers that the node never asks. */
  private void reportUnusedOrderers() {
    List<ChannelId> ordered =
        channels.all().stream()
            .filter(channel -> !channel.ledger().orderers().orderers().isEmpty())
            .map(channel -> channel.follower().channel())
            .toList();
    if (settings.delivery().leadership() == Leadership.NONE && !ordered.isEmpty()) {
      LOG.info(
          "the blocks of {} come from other peers only: to fetch them from the orderers as well,"
              + " set peer.gossip.orgLeader or peer.gossip.useLeaderElection to true",
          ordered);
    }
  }

  private TransientStore privateData() {
    TransientStore store = privateData;
    if (store == null) {
      store = closer.register(adapters.openTransientStore());
      privateData = store;
    }
    return store;
  }

  @Override
  public void close() {
    closer.close();
  }
}
