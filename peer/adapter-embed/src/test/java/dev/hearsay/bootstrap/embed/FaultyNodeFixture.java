// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.MemoryOrderers;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A healthy peer, and a node whose adapters misbehave in the selected methods on request. */
abstract class FaultyNodeFixture {
  static final ChannelId CHANNEL = ChannelId.of("mychannel");
  static final Duration TIMEOUT = Duration.ofSeconds(25);

  static SampleChannel network;

  @TempDir Path folder;
  final Closer closer = new Closer();
  final LogCapture log = closer.register(new LogCapture("hearsay.node"));
  final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  BlockMaker orderer;
  final List<Long> received = new CopyOnWriteArrayList<>();
  final Queue<GossipEvent> events = new ConcurrentLinkedQueue<>();
  final Set<String> called = ConcurrentHashMap.newKeySet();
  List<String> methods = List.of();
  volatile boolean isDown;

  /** Returns the result of one of the {@link #methods} while the adapters are down, or throws. */
  abstract Object misbehave(String method);

  @BeforeAll
  static void generateKeys(@TempDir Path keys) {
    network = SampleChannel.create(keys);
  }

  @BeforeEach
  void openOrderer() {
    orderer = network.orderer();
  }

  @AfterEach
  void stopNodes() {
    isDown = false;
    closer.close();
  }

  void awaitBlocks(EmbeddedNode node, Long... numbers) {
    await().atMost(TIMEOUT).until(() -> received.equals(List.of(numbers)));
    assertThat(node.termination().toCompletableFuture()).isNotDone();
  }

  static void awaitPeers(EmbeddedNode node, int count) {
    await().atMost(TIMEOUT).until(() -> node.service().peersOfChannel(CHANNEL).size() == count);
  }

  // ---- Nodes and blocks

  EmbeddedNode startReceiver() {
    return closer.register(
        faulty(crypto(1))
            .channel(network.genesis(), block -> received.add(block.number()))
            .start());
  }

  EmbeddedNode startWithLedger(Path joinBlock) {
    return closer.register(
        faulty(crypto(1)).channel(joinBlock, folder.resolve("node.log"), block -> {}).start());
  }

  /** Starts a static leader to which the channel's configuration appears to list these orderers. */
  FullNode startLeader(MemoryOrderers orderers, OrderingService listed) {
    BcCrypto keys = crypto(1);
    MessageCryptoService crypto = failing(MessageCryptoService.class, keys.service());
    Endpoint endpoint = Endpoint.parse("node:7051");
    NodePorts ports =
        new NodePorts(
            links.join("node", endpoint),
            new ProtobufCodec(),
            crypto,
            keys.advisor(),
            keys.channels(),
            TlsTrust.NONE,
            events::add);
    SelfDescription self = new SelfDescription(endpoint, endpoint, Bytes.EMPTY, crypto.self());
    BlockFormat fabric = new FabricBlockFormat();
    InvocationHandler listing =
        (proxy, method, arguments) ->
            method.getName().equals("orderingService")
                ? Optional.of(listed)
                : method.invoke(fabric, arguments);
    BlockFormat format =
        (BlockFormat)
            Proxy.newProxyInstance(
                BlockFormat.class.getClassLoader(), new Class<?>[] {BlockFormat.class}, listing);
    Duration quickly = Duration.ofMillis(300);
    DeliveryClientSettings delivery =
        new DeliveryClientSettings(
            Leadership.STATIC,
            ElectionSettings.defaults(),
            new DeliverySettings(quickly, quickly, quickly, TIMEOUT, quickly),
            List.of(),
            /* gossipsBlocks= */ false);
    NodeRuntime runtime = closer.register(new NodeRuntime());
    ChannelManager channels =
        closer.register(
            new ChannelManager(List.of(ChannelFile.read(network.genesis(), HashFunctions.NONE))));
    return closer.register(
        new NodeStartup(
                new StartupPlan(List.of(), channels, delivery),
                maker ->
                    RunningNode.launch(
                        NodeSettings.defaults(),
                        self,
                        ports,
                        runtime,
                        maker,
                        LoopPorts.defaults(runtime)),
                new CommitPorts(crypto, format, LedgerStore.none()),
                service -> orderers.newClient(),
                (service, resources) -> List.of())
            .start());
  }

  EmbeddedNode startPeer() {
    return closer.register(
        healthy().channel(network.genesis(), folder.resolve("peer.log"), block -> {}).start());
  }

  NodeBuilder healthy() {
    return network
        .first()
        .settings(NodeSettings.defaults().faster(20))
        .endpoint("peer:7051")
        .transport(links.join("peer", Endpoint.parse("peer:7051")), TlsTrust.NONE);
  }

  NodeBuilder faulty(BcCrypto crypto) {
    return EmbeddedNode.crypto(
            failing(MessageCryptoService.class, crypto.service()),
            failing(SecurityAdvisor.class, crypto.advisor()),
            failing(ChannelConfigurations.class, crypto.channels()))
        .transport(
            failing(Comm.class, links.join("node", Endpoint.parse("node:7051"))),
            failing(TlsTrust.class, TlsTrust.NONE))
        .metrics(failing(GossipMetrics.class, events::add))
        .settings(NodeSettings.defaults().faster(20))
        .endpoint("node:7051")
        .bootstrap("peer:7051");
  }

  static BcCrypto crypto(int peer) {
    CryptoSettings settings = CryptoSettings.of(network.peer(peer).resolve("msp"), "Org1MSP");
    return BcCrypto.open(settings, network.keys().signatures(), Instant.now());
  }

  <T> T failing(Class<T> port, T adapter) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (isDown && methods.contains(method.getName())) {
            return misbehave(method.getName());
          }
          called.add(method.getName());
          if (adapter instanceof MessageCryptoService service
              && method.getName().equals("ledgerCrypto")) {
            return service.ledgerCrypto().map(ledger -> failing(LedgerCrypto.class, ledger));
          }
          try {
            return method.invoke(adapter, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  Bytes nextBlock() {
    return orderer.next("payload").serialized();
  }

  static Bytes genesis() throws IOException {
    return Bytes.wrap(Files.readAllBytes(network.genesis()));
  }

  Bytes update(Bytes current) {
    List<SigningIdentity> signers = List.of(network.administrator());
    return orderer
        .configuring(NewConfigurations.after(current, NewConfigurations::addPolicy, signers))
        .serialized();
  }

  Path write(Bytes block) throws IOException {
    return Files.write(folder.resolve("join.block"), block.toArray());
  }
}
