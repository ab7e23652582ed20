// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.awaitility.Awaitility.await;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A gossip service or an embedded node with a listener, consumers and a publishing peer. Its
 * adapters and callbacks can be held at gates, so that a test can close it in a known state.
 */
final class ClosableNode implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(40);

  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Endpoint NODE = Endpoint.parse("node:7051");
  private static final Endpoint PEER = Endpoint.parse("peer:7051");
  private static final NodeSettings FAST = NodeSettings.defaults().faster(20);

  /** A place at which threads can be made to wait. */
  static final class Gate {
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final AtomicInteger arrivals = new AtomicInteger();
    private volatile boolean isShut;

    void shut() {
      isShut = true;
    }

    void open() {
      opened.complete(null);
    }

    /** Returns how many calls have arrived since the gate was shut. */
    int arrivals() {
      return arrivals.get();
    }

    private void pass() {
      if (isShut) {
        arrivals.incrementAndGet();
        opened.join();
      }
    }
  }

  /** Holds the consumer of the service or, in an embedded node, the block consumer. */
  final Gate consumer = new Gate();

  /** Holds the consumer of a second subscription, until that subscription is cut off. */
  final Gate laggard = new Gate();

  final Gate join = new Gate();

  /** An action that the next call of the listener or the consumer runs. */
  final AtomicReference<@Nullable Runnable> inListener = new AtomicReference<>();

  final AtomicReference<@Nullable Runnable> inConsumer = new AtomicReference<>();

  /** The number of calls to the listener and the consumers that have begun. */
  final AtomicInteger calls = new AtomicInteger();

  final AtomicInteger consumed = new AtomicInteger();
  final CompletableFuture<Void> cutOff = new CompletableFuture<>();
  final CompletableFuture<Void> transportClosed = new CompletableFuture<>();
  volatile Runnable duringTransportClose = () -> {};
  volatile boolean isCryptoDown;

  final GossipService service;
  final ChannelConfig config;
  final String name;

  /** A subscription whose end shows that the node has stopped calling consumers. */
  final Subscription<?> idleSubscription;

  private final Closer closer = new Closer();
  private final MemoryNetwork links = new MemoryNetwork(Delivery.immediate());
  private final @Nullable EmbeddedNode embedded;
  private final EmbeddedNode peer;
  private final BlockMaker orderer;

  /**
   * Starts the node and its peer.
   *
   * @param readerTimeout how long a subscriber may lag before it is cut off
   */
  ClosableNode(SampleChannel network, boolean isEmbedded, Duration readerTimeout) {
    this.orderer = network.orderer();
    this.config = ChannelFile.read(network.genesis(), HashFunctions.NONE).config();
    this.peer = closer.register(startPeer(network));
    BcCrypto crypto =
        BcCrypto.open(
            CryptoSettings.of(network.peer(1).resolve("msp"), "Org1MSP"),
            network.keys().signatures(),
            Instant.now());
    NodePorts ports =
        new NodePorts(
            new ObservedComm(links.join("node", NODE)),
            new ProtobufCodec(),
            new FailingCrypto(crypto.service()),
            crypto.advisor(),
            new GatedJoins(crypto.channels()),
            TlsTrust.NONE,
            this::listen);
    NodeSettings settings =
        FAST.with(FAST.service().withUnread(new Load(8, 1 << 20)).withReaderTimeout(readerTimeout));
    this.embedded = isEmbedded ? embed(network, settings, ports) : null;
    this.service = embedded == null ? startService(settings, ports) : embedded.service();
    this.name = service.selfMembershipInfo().pkiId().toString();
    service.accept(MessageFilter.blocksOf(CHANNEL)).consume(news -> consume(laggard));
    this.idleSubscription = service.accept(MessageFilter.blocksOf(ChannelId.of("idle")));
    idleSubscription.consume(news -> {});
    until(() -> !peer.service().peersOfChannel(CHANNEL).isEmpty());
  }

  private EmbeddedNode startPeer(SampleChannel network) {

    return network
        .first()
        .settings(FAST)
        .endpoint(PEER.text())
        .transport(links.join("peer", PEER), TlsTrust.NONE)
        .channel(network.genesis())
        .start();
  }

  private EmbeddedNode embed(SampleChannel network, NodeSettings settings, NodePorts ports) {
    return EmbeddedNode.crypto(ports.crypto(), ports.advisor(), ports.channels())
        .transport(ports.comm(), ports.tls())
        .metrics(ports.metrics())
        .settings(settings)
        .endpoint(NODE.text())
        .bootstrap(PEER.text())
        .channel(network.genesis(), block -> consume(consumer))
        .start();
  }

  private GossipService startService(NodeSettings settings, NodePorts ports) {
    SelfDescription self = new SelfDescription(NODE, NODE, Bytes.EMPTY, ports.crypto().self());
    GossipService node =
        RunningNode.start(settings, self, ports, closer.register(new NodeRuntime()));
    node.accept(MessageFilter.blocksOf(CHANNEL)).consume(news -> consume(consumer));
    node.joinChan(config).toCompletableFuture().join();
    var _ = node.connect(new Seed.Bootstrap(PEER));
    return node;
  }

  private void listen(GossipEvent event) {
    calls.incrementAndGet();
    if (event instanceof GossipEvent.SubscriberCutOff) {
      cutOff.complete(null);
    }
    runOnce(inListener);
  }

  private void consume(Gate gate) {
    calls.incrementAndGet();
    if (gate.equals(consumer)) {
      consumed.incrementAndGet();
      runOnce(inConsumer);
    }
    gate.pass();
  }

  private static void runOnce(AtomicReference<@Nullable Runnable> action) {
    Runnable next = action.getAndSet(null);
    if (next != null) {
      next.run();
    }
  }

  /** Has the peer publish a block. */
  synchronized void publish() {
    peer.publish(orderer.next("payload").serialized());
  }

  /** Closes the object that the application would close. */
  void closeNode() {
    if (embedded == null) {
      service.close();
    } else {
      embedded.close();
    }
  }

  CompletionStage<Void> termination() {
    return embedded == null ? service.termination() : embedded.termination();
  }

  static void until(Callable<Boolean> condition) {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .atMost(TIMEOUT)
        .until(condition);
  }

  void openGates() {
    consumer.open();
    laggard.open();
    join.open();
  }

  @Override
  public void close() {
    openGates();
    closer.register(this::closeNode);
    closer.close();
  }

  private final class ObservedComm extends ForwardingComm {
    ObservedComm(Comm comm) {
      super(comm);
    }

    @Override
    public void close() {
      super.close();
      transportClosed.complete(null);
      duringTransportClose.run();
    }
  }

  private final class FailingCrypto extends ForwardingCryptoService {
    FailingCrypto(MessageCryptoService crypto) {
      super(crypto);
    }

    @Override
    public IdentityVerdict validate(PeerIdentity identity) {
      if (isCryptoDown) {
        throw new IllegalStateException("the adapter is down");
      }
      return super.validate(identity);
    }
  }

  private final class GatedJoins implements ChannelConfigurations {
    private final ChannelConfigurations channels;

    GatedJoins(ChannelConfigurations channels) {
      this.channels = channels;
    }

    @Override
    public void accept(ChannelConfig accepted) {
      join.pass();
      channels.accept(accepted);
    }

    @Override
    public void forget(ChannelId channel) {
      channels.forget(channel);
    }
  }
}
