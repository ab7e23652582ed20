// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.LoadedJoinBlock;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.participation.ChannelParticipation;
import dev.hearsay.peer.participation.JoinBlockSource;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.ReadinessMonitor;
import dev.hearsay.peer.startup.StallDetector;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.peer.testing.MemoryParticipationStore;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.crypto.KeylessConfig;
import dev.hearsay.testkit.crypto.KeylessTransaction;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The use cases of one peer, wired by hand to adapters in memory. */
final class MemoryPeer implements NodeFactory, AutoCloseable {
  static final ChannelId CHANNEL = ChannelId.of("trade");
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final OrgId ORG = new OrgId("Org1MSP");
  private static final OrgId ORDERERS = new OrgId("OrdererMSP");
  private static final BlockFormat FORMAT = new KeylessBlockFormat();
  private static final int PORT = 7051;

  final NodeHolder current = new NodeHolder();
  final MemoryParticipationStore store = new MemoryParticipationStore();
  final AtomicLong nanos = new AtomicLong();
  final List<String> steps = new CopyOnWriteArrayList<>();
  final List<Throwable> failures = new CopyOnWriteArrayList<>();
  final ReplaceNode nodes;
  final PeerAdministration admin;
  final Bytes genesis;
  volatile Runnable duringCommit = () -> {};
  Runnable beforeServing = () -> {};
  Leadership leadership = Leadership.NONE;
  Supplier<OrdererClient> orderers =
      () -> {
        throw new AssertionError("a follower needs no orderer");
      };

  private final KeylessAuthority authority;
  private final Closer closer = new Closer();
  private final NodeRuntime runtime = closer.register(new NodeRuntime());
  private final ChannelManager channels = closer.register(new ChannelManager(List.of()));
  final MemoryNetwork network;
  private final Endpoint endpoint;
  private final SuperviseChannels supervisor;
  private int generations;

  MemoryPeer() {
    this(new MemoryNetwork(Delivery.immediate()), new KeylessAuthority("peers"), "peer");
  }

  /** Returns a second peer of the same organization. */
  MemoryPeer newColleague() {
    return new MemoryPeer(network, authority, "other");
  }

  private MemoryPeer(MemoryNetwork network, KeylessAuthority authority, String name) {
    this.authority = authority;
    this.network = network;
    this.endpoint = Endpoint.of(name, PORT);
    KeylessConfig config = KeylessConfig.genesis(CHANNEL, Map.of(ORG, List.of()), ORDERERS);
    Bytes transaction =
        KeylessTransaction.genesis(
            authority, authority.newIdentity(ORDERERS, "orderer", Instant.MAX), config);
    this.genesis = authority.newOrderedBlock(CHANNEL, 0, Bytes.EMPTY, ORDERERS, 0, transaction);
    var participation = new ChannelParticipation(store, JoinBlockSource.none(), channel -> {});
    var published = new PublishedBlocks(FORMAT);
    var health =
        new SuperviseChannels.Health(
            new StallDetector(),
            new ReadinessMonitor(TIMEOUT, true),
            new SystemTime(),
            stalls -> {});
    this.supervisor = new SuperviseChannels(channels, participation, Leadership.NONE, health);
    this.nodes =
        new ReplaceNode(
            current,
            this,
            published,
            self -> new ChannelStatuses(self, channels, ElectionSettings.defaults(), nanos::get),
            failures::add);
    this.admin =
        new AdministerChannels(
            current,
            channels,
            participation,
            supervisor,
            published,
            MemoryPeer::parse,
            () -> steps.add("claim"));
  }

  static JoinBlock parse(Bytes block) {
    return new LoadedJoinBlock(FORMAT.configuration(block).orElseThrow(), block, "the join block");
  }

  MemoryPeer start() {
    nodes.startFirst(prepare(PORT), supervisor);
    closer.register(() -> current.get().close());
    steps.clear();
    return this;
  }

  GossipService service() {
    return current.get().service();
  }

  ChannelLifecycle channel() {
    return channels.find(CHANNEL).orElseThrow();
  }

  Bytes secondBlock() {
    return authority.newOrderedBlock(CHANNEL, 2, firstBlock(), ORDERERS, 0, Bytes.utf8("data"));
  }

  Bytes firstBlock() {
    return authority.newOrderedBlock(CHANNEL, 1, genesis, ORDERERS, 0, Bytes.utf8("data"));
  }

  @Override
  public Prepared prepare(int port) {
    int generation = ++generations;
    CryptoAdapter crypto = authority.newCrypto(ORG, endpoint.host() + generation);
    steps.add("prepare " + generation + " at " + port);
    return new Prepared() {
      @Override
      public SelfDescription self() {
        return new SelfDescription(endpoint, endpoint, Bytes.EMPTY, crypto.service().self());
      }

      @Override
      public FullNode serve(Closer own) {
        own.register(() -> steps.add("close " + generation));
        beforeServing.run();
        steps.add("serve " + generation);
        return own.register(startup(self(), crypto).serve(GossipNode::new));
      }

      @Override
      public int port() {
        return port;
      }
    };
  }

  private NodeStartup startup(SelfDescription self, CryptoAdapter crypto) {
    NodePorts ports =
        new NodePorts(
            network.join(endpoint.host(), endpoint),
            new ProtobufCodec(),
            crypto.service(),
            crypto.advisor(),
            crypto.channels(),
            TlsTrust.NONE,
            event -> {});
    return new NodeStartup(
        new StartupPlan(List.of(), channels, DeliveryClientSettings.defaults(leadership)),
        maker ->
            RunningNode.launch(
                NodeSettings.defaults().faster(10),
                self,
                ports,
                runtime,
                maker,
                LoopPorts.defaults(runtime)),
        new CommitPorts(crypto.service(), FORMAT, LedgerStore.none()),
        service -> orderers.get(),
        (service, resources) -> List.of(new CommitHook()));
  }

  private final class CommitHook extends CommitListener.Ignoring {
    @Override
    public void committing(ChannelId channel, long number, Bytes block) {
      duringCommit.run();
    }
  }

  @Override
  public void replaced() {
    steps.add("replaced");
  }

  /** Introduces another peer, which has no bootstrap peer and is not this one's. */
  void meet(MemoryPeer other) {
    var _ = service().contact(new Seed.Bootstrap(other.endpoint));
    await().atMost(TIMEOUT).until(() -> !service().peers().isEmpty());
  }

  @Override
  public void close() {
    closer.close();
  }
}
