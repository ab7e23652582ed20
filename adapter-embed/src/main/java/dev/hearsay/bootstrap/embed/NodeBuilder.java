// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.CommitPorts;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.delivery.RequestSigner;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.startup.FullNode;
import dev.hearsay.application.startup.NodeStartup;
import dev.hearsay.application.startup.StartupPlan;
import dev.hearsay.bootstrap.settings.ConfigurationException;
import dev.hearsay.crypto.msp.PrivateKeySource;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.grpc.GossipGrpcService;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcLimits;
import dev.hearsay.grpc.GrpcOrdererClient;
import dev.hearsay.grpc.GrpcOrdererSettings;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.ledger.BlockLogFile;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.Provider;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node, and starts it. Only {@link #endpoint} is required, and TLS files if {@link
 * EmbeddedNode#member} has not named them; all else has Fabric's defaults. Not thread-safe.
 */
public final class NodeBuilder {
  private static final String ALL_INTERFACES = "0.0.0.0";
  private static final BlockFormat FORMAT = new FabricBlockFormat();

  private final Identity identity;
  private final Closer closer = new Closer();
  private final List<Endpoint> bootstrap = new ArrayList<>();
  private final List<Channel> channels = new ArrayList<>();
  private final List<GossipMetrics> listeners = new ArrayList<>();
  private NodeSettings settings = NodeSettings.defaults();
  private NodeMaker maker = GossipNode::new;
  private @Nullable PrivateKeySource keys;
  private @Nullable SignatureAlgorithm algorithm;
  private @Nullable TransportSecurity security;
  private @Nullable ListenAddress endpoint;
  private @Nullable Endpoint externalEndpoint;
  private @Nullable ListenAddress listen;
  private @Nullable Transport transport;
  private String proxy = "";
  private Leadership leadership = Leadership.NONE;
  private ElectionSettings election = ElectionSettings.defaults();
  private boolean started;

  /** A transport that does not belong to the node, or serves on the embedder's server. */
  private record Transport(Comm comm, TlsTrust tls) {}

  /**
   * A channel to join.
   *
   * @param ledger where its blocks are stored
   * @param blocks gets them
   */
  private record Channel(
      Path file, Function<CryptoAdapter, LedgerStore> ledger, Consumer<LedgerBlock> blocks) {}

  /** Reads the identity of a node when that starts. */
  @FunctionalInterface
  interface Identity {
    /**
     * Opens the crypto of the node.
     *
     * @param keys has the private key; null for the MSP folder
     * @param algorithm of its keys; null if it is one of Fabric's
     */
    CryptoAdapter open(@Nullable PrivateKeySource keys, @Nullable SignatureAlgorithm algorithm);
  }

  /** A node with this identity. */
  NodeBuilder(Identity identity) {
    this.identity = identity;
  }

  // ---- addresses

  /**
   * Where other peers reach the node: {@code host:port}. With port 0, the node takes any free one,
   * and {@link EmbeddedNode#endpoint()} returns it.
   *
   * <p>The node listens at this port on all interfaces, but on loopback alone if the host is {@code
   * localhost} or a loopback address.
   *
   * @throws IllegalArgumentException if it is not {@code host:port}
   */
  public NodeBuilder endpoint(String address) {
    endpoint = parse("endpoint", address);
    return this;
  }

  /**
   * Where peers of other organizations reach the node, if not at {@link #endpoint}. Empty text
   * hides the node from them, as Fabric does by default.
   *
   * @throws IllegalArgumentException if it is neither empty nor {@code host:port}
   */
  public NodeBuilder externalEndpoint(String address) {
    externalEndpoint = address.isEmpty() ? Endpoint.NONE : Endpoint.parse(address);
    return this;
  }

  /**
   * The address at which the node listens, if it does not follow from {@link #endpoint}.
   *
   * @throws IllegalArgumentException if it is not {@code host:port}
   */
  public NodeBuilder listen(String address) {
    listen = parse("listen address", address);
    return this;
  }

  /**
   * Connects to peers and orderers on other machines through an HTTP proxy, which looks up their
   * names. Call this before {@link #grpcService}.
   *
   * @param url such as {@code http://proxy.example:3128}; empty text, the default, for none but
   *     that which the variable {@code HTTPS_PROXY} names for orderers
   */
  public NodeBuilder proxy(String url) {
    proxy = url;
    return this;
  }

  private static ListenAddress parse(String what, String address) {
    return ListenAddress.parse(address)
        .orElseThrow(() ->
            new IllegalArgumentException(
                what + " '" + address + "' is not host:port, such as localhost:7051"));
  }

  /**
   * Adds peers of the own organization, through which the node finds all others. It tries them
   * until they answer.
   *
   * @throws IllegalArgumentException if one is not {@code host:port}
   */
  public NodeBuilder bootstrap(String... peers) {
    for (String peer : peers) {
      bootstrap.add(Endpoint.parse(peer));
    }
    return this;
  }

  // ---- channels

  /**
   * Joins a channel from its genesis block, or a later configuration block, and passes the blocks
   * that follow to {@code blocks}: in order, each once, one at a time, also those that this node
   * publishes. The configuration in a block is in force before the next one comes.
   *
   * <p>Nothing is stored: after a restart, the blocks come again from the first one on, as far as
   * other peers have them. If {@code blocks} throws, the node gets no more blocks of the channel,
   * and {@link EmbeddedNode#termination()} fails.
   *
   * @param file the block
   */
  public NodeBuilder channel(Path file, Consumer<LedgerBlock> blocks) {
    channels.add(new Channel(file, crypto -> LedgerStore.none(), blocks));
    return this;
  }

  /** Like {@link #channel(Path, Consumer)}, for a node that only passes blocks on to others. */
  public NodeBuilder channel(Path file) {
    return channel(file, block -> {});
  }

  /**
   * Like {@link #channel(Path, Consumer)}, but continues after a restart. Each block is appended to
   * a file when {@code blocks} returns; other peers get old blocks from there.
   *
   * @param blockLog the file; created if it does not exist
   * @param blocks after a crash it can get the last blocks again
   */
  public NodeBuilder channel(Path file, Path blockLog, Consumer<LedgerBlock> blocks) {
    channels.add(
        new Channel(
            file, crypto -> new BlockLogFile(blockLog, "blockLog", crypto, FORMAT), blocks));
    return this;
  }

  /**
   * Like {@link #channel(Path, Path, Consumer)}, with a ledger of the program instead of a file.
   *
   * @param ledger empty, or with blocks that this channel had before; the node closes it
   */
  public NodeBuilder channel(Path file, Ledger ledger, Consumer<LedgerBlock> blocks) {
    channels.add(new Channel(file, crypto -> channel -> ledger, blocks));
    return this;
  }

  /**
   * Fetches the blocks of all channels from their orderers, like a static leader of Fabric, and
   * publishes them to the own organization. Otherwise they come from other peers alone.
   */
  public NodeBuilder fetchFromOrderers() {
    leadership = Leadership.STATIC;
    return this;
  }

  /**
   * Like {@link #fetchFromOrderers}, but only for the channels in which the peers of the
   * organization have elected this node, like a Fabric peer with {@code useLeaderElection}.
   *
   * @param times those of all peers of the organization; {@link ElectionSettings#defaults()} are
   *     Fabric's
   */
  public NodeBuilder fetchFromOrderersIfElected(ElectionSettings times) {
    leadership = Leadership.ELECTED;
    election = times;
    return this;
  }

  // ---- transport

  /**
   * The TLS files of the node, in PEM format.
   *
   * @param certificate presented to clients and servers
   * @param key its private key
   * @param authorities of the own organization; those of others are in the configuration of the
   *     channels
   */
  public NodeBuilder tls(Path certificate, Path key, Path... authorities) {
    security =
        TransportSecurity.MutualTls.of(
            new TransportSecurity.KeyFiles(certificate, key), List.of(authorities));
    return this;
  }

  /** Uses no TLS. All nodes of a network must do the same. */
  public NodeBuilder withoutTls() {
    security = new TransportSecurity.Plaintext();
    return this;
  }

  /**
   * Fabric's gossip service, for a gRPC server of the program. The node then opens none. Add the
   * service with {@link GossipGrpcService#addTo}, start the server, and then the node. Call this
   * after {@link #tls}.
   *
   * <p>The server must present the certificate of the node and request one of its clients.
   */
  public GossipGrpcService grpcService() {
    GrpcComm comm = grpc(new Listen.EmbeddersServer());
    transport = new Transport(comm, comm);
    return comm.service();
  }

  /**
   * Uses another transport than gRPC. The node closes it.
   *
   * @param tls receives the authorities of the channels; often the same object
   */
  public NodeBuilder transport(Comm comm, TlsTrust tls) {
    closer.register(comm);
    transport = new Transport(comm, tls);
    return this;
  }

  private TransportSecurity security() {
    if (security == null) {
      throw new IllegalStateException(
          "the TLS files are missing: call tls(certificate, key, authorities), or withoutTls()");
    }
    return security;
  }

  private GrpcComm grpc(Listen where) {
    GrpcComm comm =
        new GrpcComm(
            GrpcSettings.defaults(where, security()).withLimits(limits()),
            closer.register(new GrpcTransports()),
            proxy);
    return closer.register(comm);
  }

  private static GrpcLimits limits() {
    return GrpcLimits.DEFAULTS.capReceive(HeapLimits.ofThisProcess()::largestMessage);
  }

  // ---- keys

  /**
   * The algorithm of identity keys, if Fabric does not have it. All nodes of a network need the
   * same.
   */
  public NodeBuilder algorithm(SignatureAlgorithm identities) {
    algorithm = identities;
    return this;
  }

  /**
   * The private key of the node, if it is in no file of the MSP folder, but in a hardware module,
   * for example. Its bytes need not be readable: a registered provider that accepts the key signs.
   */
  public NodeBuilder privateKey(PrivateKey key) {
    keys = ski -> new PrivateKeySource.Found(key, null);
    return this;
  }

  /** Like {@link #privateKey(PrivateKey)}, with a provider that need not be registered. */
  public NodeBuilder privateKey(PrivateKey key, Provider signer) {
    keys = ski -> new PrivateKeySource.Found(key, signer);
    return this;
  }

  // ---- everything else

  /**
   * Adds a listener to all events of the node, such as {@link
   * dev.hearsay.metrics.PrometheusGossipMetrics}.
   */
  public NodeBuilder metrics(GossipMetrics listener) {
    listeners.add(listener);
    return this;
  }

  /** Replaces Fabric's timing and limits. */
  public NodeBuilder settings(NodeSettings changed) {
    settings = changed;
    return this;
  }

  /**
   * Pushes blocks by a strategy of your own, whatever the {@link #settings} say.
   *
   * @param strategies creates the strategy of the node
   */
  public NodeBuilder strategy(StrategyProvider strategies) {
    maker = NodeMaker.withStrategy(strategies);
    return this;
  }

  // ---- start

  /**
   * Starts the node. When this returns, it serves and has joined its channels, and is connecting to
   * its bootstrap peers.
   *
   * @throws IllegalStateException if the endpoint or the TLS files are missing, or this builder has
   *     started a node before
   * @throws ConfigurationException if a channel cannot be joined; this and the following exceptions
   *     have a message of one line
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP folder cannot be used
   * @throws dev.hearsay.domain.port.CommException if a TLS file or the port cannot be used
   */
  public EmbeddedNode start() {
    if (started) {
      throw new IllegalStateException("this builder has started a node before: use another one");
    }
    if (endpoint == null) {
      throw new IllegalStateException(
          "the endpoint is missing: call endpoint(\"localhost:7051\") with the address at which"
              + " others reach this node");
    }
    started = true;
    try {
      return start(endpoint);
    } catch (SetupException e) {
      closer.close();
      throw new ConfigurationException(
          String.valueOf(e.getMessage()), Objects.requireNonNullElse(e.getCause(), e));
    } catch (RuntimeException e) {
      closer.close();
      throw e;
    }
  }

  private EmbeddedNode start(ListenAddress address) {
    CryptoAdapter own = identity.open(keys, algorithm);
    Map<ChannelId, Consumer<LedgerBlock>> consumers = new LinkedHashMap<>();
    Map<ChannelId, LedgerStore> ledgers = new LinkedHashMap<>();
    List<ChannelFile> files = new ArrayList<>();
    for (Channel channel : channels) {
      ChannelFile file = ChannelFile.read(channel.file());
      if (consumers.putIfAbsent(file.channel(), channel.blocks()) != null) {
        throw new SetupException(
            "%s: channel '%s' is named twice; name one block of it"
                .formatted(channel.file(), file.channel()));
      }
      ledgers.put(file.channel(), channel.ledger().apply(own));
      files.add(file);
    }
    NodeRuntime runtime = closer.register(new NodeRuntime());
    Transport links = transport == null ? serve(address) : transport;
    Endpoint reached = Endpoint.of(address.host(), portOf(address, links));
    SelfDescription self =
        new SelfDescription(
            externalEndpoint == null ? reached : externalEndpoint,
            reached,
            Bytes.EMPTY,
            own.service().self());
    NodePorts ports =
        new NodePorts(
            links.comm(),
            new ProtobufCodec(),
            own.service(),
            own.advisor(),
            own.channels(),
            links.tls(),
            GossipMetrics.all(listeners));
    ChannelManager joined = closer.register(new ChannelManager(files));
    BlockConsumers blocks = new BlockConsumers(consumers);
    LedgerStore store =
        channel -> Objects.requireNonNull(ledgers.get(channel.channel())).open(channel);
    NodeStartup startup =
        new NodeStartup(
            new StartupPlan(bootstrap, joined, delivery()),
            nodes -> RunningNode.start(settings, self, ports, runtime, nodes),
            new CommitPorts(own.service(), FORMAT, store),
            service -> ordererClient(own.service(), service.metrics()),
            (service, resources) -> List.of(blocks));
    FullNode node = closer.register(startup.start(maker));
    return new EmbeddedNode(
        node.service(), reached, node.publisher(), blocks, joined.failure(), closer);
  }

  private DeliveryClientSettings delivery() {
    return new DeliveryClientSettings(
        leadership, election, DeliverySettings.defaults(), List.of(), true);
  }

  private OrdererClient ordererClient(MessageCryptoService crypto, GossipMetrics metrics) {
    return new GrpcOrdererClient(
        GrpcOrdererSettings.defaults(security()),
        closer.register(new GrpcTransports()),
        crypto.self().identity(),
        new RequestSigner(crypto, metrics),
        InstantSource.system(),
        limits().sizes(),
        proxy.isEmpty() ? System.getenv() : Map.of("HTTPS_PROXY", proxy));
  }

  /** Opens a server of the node's own, so that its port is known. */
  private Transport serve(ListenAddress address) {
    ListenAddress where =
        listen != null ? listen : new ListenAddress(interfaceOf(address.host()), address.port());
    GrpcComm comm = grpc(new Listen.OwnServer(where.host(), where.port()));
    comm.bind();
    return new Transport(comm, comm);
  }

  private static String interfaceOf(String host) {
    boolean loopback = host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    return loopback ? host : ALL_INTERFACES;
  }

  private int portOf(ListenAddress address, Transport links) {
    if (address.port() != 0) {
      return address.port();
    }
    if (transport == null && links.comm() instanceof GrpcComm own) {
      return own.port();
    }
    throw new SetupException(
        "endpoint %s: name the port at which others reach the node".formatted(address));
  }
}
