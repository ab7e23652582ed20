// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.judge.ConfigurationPool;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.AdvertisedEndpoints;
import dev.hearsay.application.service.EventListeners;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.bootstrap.settings.ConfigurationException;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.msp.PrivateKeySource;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.signature.SigningFunction;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.election.ElectionSettings;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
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
import dev.hearsay.ledger.peer.BlockLogFile;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.peer.delivery.RequestSigner;
import dev.hearsay.peer.startup.FullNode;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import dev.hearsay.platform.FileNames;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.Provider;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts a node. Only the {@link #endpoint} and the TLS files are required, and
 * {@link EmbeddedNode#member} already sets the TLS files. All other settings have defaults. Unlike
 * in Fabric, the endpoint is also the external endpoint, so other organizations and service
 * discovery see the node. Not thread-safe.
 */
public final class NodeBuilder {
  private static final BlockFormat FORMAT = new FabricBlockFormat();

  private final Identity identity;
  private final Closer closer = new Closer();
  private final List<Endpoint> bootstrap = new ArrayList<>();
  private final List<Channel> channels = new ArrayList<>();
  private final List<GossipMetrics> listeners = new ArrayList<>();
  private NodeSettings settings = NodeSettings.defaults();
  private final List<NodePorts.Wrapper<?>> wrappers = new ArrayList<>();
  private @Nullable StrategyProvider strategies;
  private @Nullable ExternalKey keys;
  private @Nullable SignatureAlgorithm algorithm;
  private @Nullable TransportSecurity security;
  private @Nullable ListenAddress endpoint;
  private @Nullable Endpoint externalEndpoint;
  private @Nullable ListenAddress listen;
  private @Nullable TransportAdapter transport;
  private @Nullable Path privateDataFile;
  private String proxy = "";
  private Leadership leadership = Leadership.NONE;
  private ElectionSettings election = ElectionSettings.defaults();
  private boolean backfills = true;
  private boolean compresses = true;
  private boolean gossipsBlocks = true;
  private boolean started;

  /**
   * A channel to join.
   *
   * @param ledger the factory for the store that holds the channel's blocks
   * @param blocks the consumer of the channel's blocks
   * @param gaps what happens if a block is missing
   * @param blockLog the file that holds the ledger, or null
   * @param hasOwnLedger whether the application supplied the ledger
   */
  private record Channel(
      Path file,
      Function<CryptoAdapter, LedgerStore> ledger,
      Consumer<LedgerBlock> blocks,
      GapPolicy gaps,
      @Nullable Path blockLog,
      boolean hasOwnLedger) {}

  /** Loads a node's identity when the node starts. */
  @FunctionalInterface
  interface Identity {
    /**
     * Opens the node's crypto adapter.
     *
     * @param keys the source of the private key, or null to use the MSP directory
     * @param algorithm the key algorithm, or null for one that Fabric supports
     */
    CryptoAdapter open(@Nullable ExternalKey keys, @Nullable SignatureAlgorithm algorithm);
  }

  /** Opens an MSP directory whose private key is elsewhere. */
  @FunctionalInterface
  interface ExternalKey {
    BcCrypto open(CryptoSettings msp, SignatureProvider provider, Instant now);
  }

  /** Creates a builder for a node with the given identity. */
  NodeBuilder(Identity identity) {
    this.identity = identity;
  }

  // ---- addresses

  /**
   * Sets the {@code host:port} address at which other peers reach the node. If the port is 0, the
   * node picks any free port, and {@link EmbeddedNode#endpoint()} returns the actual address.
   *
   * <p>The node listens on this port on all interfaces, or only on the loopback interface if the
   * host is {@code localhost} or a loopback address.
   *
   * <p>Peers on other hosts cannot dial a wildcard such as {@code 0.0.0.0:7051} or {@code :7051}.
   * The node advertises its {@link #externalEndpoint} instead if one is set, and otherwise logs a
   * warning.
   *
   * @throws IllegalArgumentException if the address is not in the form {@code host:port}
   */
  public NodeBuilder endpoint(String address) {
    endpoint = ListenAddress.require("endpoint", address);
    return this;
  }

  /**
   * Sets the address at which peers in other organizations reach the node, if that address differs
   * from the {@link #endpoint}. An empty string hides the node from other organizations. Fabric
   * peers are hidden in this way by default.
   *
   * @throws IllegalArgumentException if the address is neither empty nor in the form {@code
   *     host:port}
   */
  public NodeBuilder externalEndpoint(String address) {
    externalEndpoint = address.isEmpty() ? Endpoint.NONE : Endpoint.parse(address);
    return this;
  }

  /**
   * Sets the address that the node listens on, overriding the one derived from the {@link
   * #endpoint}. With {@link #grpcService} or {@link #transport}, the application's server or
   * transport determines that address.
   *
   * @throws IllegalArgumentException if the address is not in the form {@code host:port}
   */
  public NodeBuilder listen(String address) {
    listen = ListenAddress.require("listen address", address);
    return this;
  }

  /**
   * Routes connections to remote peers and orderers through an HTTP proxy, which also resolves
   * their host names. Call this before {@link #grpcService}.
   *
   * @param url the proxy URL, such as {@code http://proxy.example:3128}. The default is an empty
   *     string, which means no proxy, except that orderer connections honor the {@code HTTPS_PROXY}
   *     environment variable
   */
  public NodeBuilder proxy(String url) {
    proxy = url;
    return this;
  }

  /**
   * Adds bootstrap peers, which must be in the local organization. The node discovers all other
   * peers through them, and keeps trying to contact them until they respond.
   *
   * @throws IllegalArgumentException if an address is not in the form {@code host:port}
   */
  public NodeBuilder bootstrap(String... peers) {
    for (String peer : peers) {
      bootstrap.add(Endpoint.parse(peer));
    }
    return this;
  }

  // ---- channels

  /**
   * Joins a channel using its genesis block or a later configuration block, and passes all
   * subsequent blocks to {@code blocks}. Blocks are passed in order and one at a time, and each
   * block is passed once. This includes blocks that this node publishes. A configuration in a block
   * takes effect before the next block is passed.
   *
   * <p>No block is stored. After a restart, blocks are delivered again from the beginning, provided
   * that other peers still have them. If a block is missing, the channel waits for it, and {@link
   * EmbeddedNode#waiting} says so. If {@code blocks} throws an exception, the node stops receiving
   * blocks for the channel, and {@link EmbeddedNode#termination()} completes exceptionally.
   *
   * @param file the file that contains the join block
   */
  public NodeBuilder channel(Path file, Consumer<LedgerBlock> blocks) {
    return channel(file, blocks, GapPolicy.waitForEveryBlock());
  }

  /** Joins a channel like {@link #channel(Path, Consumer)}, with a policy for missing blocks. */
  public NodeBuilder channel(Path file, Consumer<LedgerBlock> blocks, GapPolicy gaps) {
    return add(new Channel(file, crypto -> LedgerStore.none(), blocks, gaps, null, false));
  }

  /**
   * Joins a channel like {@link #channel(Path, Consumer)}, but without a block consumer. Use this
   * for a node that only forwards blocks to other peers. The node skips blocks that no running peer
   * has.
   */
  public NodeBuilder channel(Path file) {
    return channel(file, block -> {}, GapPolicy.skip(skipped -> {}));
  }

  /**
   * Joins a channel like {@link #channel(Path, Consumer)}, but resumes where it left off after a
   * restart. Each block is appended to a block log after {@code blocks} returns, and the node
   * serves old blocks to other peers from that log. The node also backfills the blocks that precede
   * the log, but does not pass them to {@code blocks}; see {@link #withoutBackfill}.
   *
   * @param blockLog the block log file, which is created if it does not exist. Private data from
   *     endorsers is stored next to it, with the suffix {@code .private}
   * @param blocks the block consumer, which may receive the last few blocks again after a crash
   */
  public NodeBuilder channel(Path file, Path blockLog, Consumer<LedgerBlock> blocks) {
    return channel(file, blockLog, blocks, GapPolicy.waitForEveryBlock());
  }

  /**
   * Joins a channel like {@link #channel(Path, Path, Consumer)}, with a policy for missing blocks.
   * Whatever the policy, a block log skips blocks only while it is new, or to reach the join block.
   */
  public NodeBuilder channel(
      Path file, Path blockLog, Consumer<LedgerBlock> blocks, GapPolicy gaps) {
    return add(
        new Channel(
            file,
            crypto -> new BlockLogFile(blockLog, "blockLog", crypto, FORMAT),
            blocks,
            gaps,
            blockLog,
            false));
  }

  /**
   * Joins a channel like {@link #channel(Path, Path, Consumer)}, but stores the blocks in an
   * application-provided ledger instead of in a file. A block is consumed and appended on the same
   * thread.
   *
   * @param ledger a ledger that is empty or contains this channel's earlier blocks; the node closes
   *     it, unless {@link #start} fails before using it
   */
  public NodeBuilder channel(Path file, Ledger ledger, Consumer<LedgerBlock> blocks) {
    return channel(file, ledger, blocks, GapPolicy.waitForEveryBlock());
  }

  /**
   * Joins a channel like {@link #channel(Path, Ledger, Consumer)}, with a policy for missing
   * blocks. Whatever the policy, a ledger skips blocks only while it is new, or to reach the join
   * block.
   */
  public NodeBuilder channel(
      Path file, Ledger ledger, Consumer<LedgerBlock> blocks, GapPolicy gaps) {
    return add(new Channel(file, crypto -> channel -> ledger, blocks, gaps, null, true));
  }

  private NodeBuilder add(Channel channel) {
    Objects.requireNonNull(channel.gaps(), "gaps");
    channels.add(channel);
    return this;
  }

  /**
   * Stores the private data of the channels without a block log in a directory, so that the data
   * survives a restart. By default, those channels keep their private data in memory. After a
   * restart, the node serves the data once it has caught up with its peers, because it has no block
   * log from which to replay purges.
   *
   * @param directory a directory that no other node uses. The node creates the directory and the
   *     file {@code transientstore.mv} when the first data arrives
   */
  public NodeBuilder privateDataDirectory(Path directory) {
    privateDataFile = directory.resolve("transientstore.mv");
    return this;
  }

  /**
   * Keeps the node from fetching the blocks that precede its block logs. By default, a node
   * backfills each block log to block 0, so that it can serve the whole chain to other peers.
   */
  public NodeBuilder withoutBackfill() {
    backfills = false;
    return this;
  }

  /**
   * Keeps the node from compressing the blocks that it sends. It still accepts compressed blocks.
   */
  public NodeBuilder withoutCompression() {
    compresses = false;
    return this;
  }

  /**
   * Makes the node fetch the blocks of all channels from their orderers, like a static leader in
   * Fabric, and publish them to the local organization, unless you call {@link
   * #withoutBlockGossip}. By default, the node receives blocks only from other peers.
   */
  public NodeBuilder fetchFromOrderers() {
    leadership = Leadership.STATIC;
    return this;
  }

  /**
   * Makes the node fetch blocks as {@link #fetchFromOrderers} does, but only for channels in which
   * the organization's peers have elected the node as their leader, or whose leader has failed.
   * This corresponds to {@code useLeaderElection} on a Fabric peer.
   *
   * @param times the election timing, which should be the same for all peers in the organization;
   *     {@link ElectionSettings#defaults()} returns Fabric's values
   */
  public NodeBuilder fetchFromOrderersIfElected(ElectionSettings times) {
    leadership = Leadership.ELECTED;
    election = times;
    return this;
  }

  /**
   * Keeps the node from pushing the blocks that it fetches from orderers, like {@code
   * blockGossipEnabled: false} on a Fabric peer. Call this method if every peer in the organization
   * fetches its own blocks. The node still serves its block logs on request, and forwards blocks
   * that other peers push or that the application publishes.
   */
  public NodeBuilder withoutBlockGossip() {
    gossipsBlocks = false;
    return this;
  }

  // ---- transport

  /**
   * Sets the node's TLS files, which must be in PEM format.
   *
   * @param certificate the certificate to present to clients and servers
   * @param key the certificate's private key
   * @param authorities the CA certificates of the local organization; the CAs of other
   *     organizations come from the channel configurations
   */
  public NodeBuilder tls(Path certificate, Path key, Path... authorities) {
    security =
        TransportSecurity.MutualTls.of(
            new TransportSecurity.KeyFiles(certificate, key), List.of(authorities));
    return this;
  }

  /** Disables TLS. All nodes in the network must do the same. */
  public NodeBuilder withoutTls() {
    security = new TransportSecurity.Plaintext();
    return this;
  }

  /**
   * Returns Fabric's gossip service for use on the application's own gRPC server. If you call this
   * method, the node does not start its own server. Add the service with {@link
   * GossipGrpcService#addTo}, start the server, and then start the node. Call this method after
   * {@link #tls}.
   *
   * <p>The server must present the node's certificate and request a certificate from each client.
   * To shut down, close the node first, and then stop the server as {@link GossipGrpcService}
   * describes.
   */
  public GossipGrpcService grpcService() {
    GrpcComm comm = grpc(new Listen.SharedServer());
    transport = TransportAdapter.of(comm, () -> 0);
    return comm.service();
  }

  /**
   * Uses a custom transport instead of gRPC. The node closes the transport when it stops.
   *
   * @param tls the recipient of the channels' CA certificates, which is often the same object as
   *     {@code comm}
   */
  public NodeBuilder transport(Comm comm, TlsTrust tls) {
    return transport(new TransportAdapter(comm, tls, () -> 0));
  }

  /** Uses a custom transport like {@link #transport(Comm, TlsTrust)}, as a provider creates it. */
  public NodeBuilder transport(TransportAdapter adapter) {
    closer.register(adapter.comm());
    transport = adapter;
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
    GrpcSettings grpc = GrpcSettings.defaults(where, security());
    GrpcTransports transports = new GrpcTransports();
    try {
      GrpcComm comm = new GrpcComm(grpc, transports, proxy);
      closer.register(transports);
      return closer.register(comm);
    } catch (Throwable unusable) {
      // If grpcService() fails, the application never calls start(), which would clean up.
      Closer.closeAfter(unusable, transports);
      throw unusable;
    }
  }

  private static GrpcLimits limits() {
    return GrpcLimits.DEFAULTS.capReceive(HeapLimits.ofThisProcess()::largestMessage);
  }

  // ---- keys

  /**
   * Sets the algorithm for identity keys. This is needed only for algorithms that Fabric does not
   * support. All nodes in the network must use the same algorithm.
   */
  public NodeBuilder algorithm(SignatureAlgorithm identities) {
    algorithm = identities;
    return this;
  }

  /**
   * Sets the node's private key. Use this for keys that are not stored in the MSP directory, such
   * as keys in an HSM. The key does not have to be extractable, because signing is done by a
   * registered security provider that supports the key.
   */
  public NodeBuilder privateKey(PrivateKey key) {
    return keySource(ski -> new PrivateKeySource.Found(key, null));
  }

  /**
   * Sets the private key like {@link #privateKey(PrivateKey)}, along with a signing provider that
   * does not have to be registered.
   */
  public NodeBuilder privateKey(PrivateKey key, Provider signer) {
    return keySource(ski -> new PrivateKeySource.Found(key, signer));
  }

  private NodeBuilder keySource(PrivateKeySource source) {
    keys = (msp, provider, now) -> BcCrypto.open(msp, source, provider, now);
    return this;
  }

  /** Signs with a function instead of a private key, for example in a key management service. */
  public NodeBuilder signer(SigningFunction signer) {
    keys = (msp, provider, now) -> BcCrypto.withSigner(msp, signer, provider, now);
    return this;
  }

  // ---- everything else

  /**
   * Adds a listener, such as {@link dev.hearsay.metrics.PrometheusGossipMetrics}. {@link
   * GossipMetrics} describes what a listener may do. If it is so slow that it loses membership
   * events, {@link EmbeddedNode#termination()} completes exceptionally.
   */
  public NodeBuilder metrics(GossipMetrics listener) {
    listeners.add(listener);
    return this;
  }

  /**
   * Replaces the default timing settings and limits, which are based on Fabric's. {@code
   * NodeSettings.with} replaces one group of settings. The larger groups have their own {@code
   * with} method, which changes values by name and then validates them together.
   */
  public NodeBuilder settings(NodeSettings changed) {
    settings = changed;
    return this;
  }

  /**
   * Pushes blocks with a custom strategy, overriding the strategy in the {@link #settings}.
   *
   * @param strategies the provider that creates the node's strategy
   */
  public NodeBuilder strategy(StrategyProvider strategies) {
    this.strategies = strategies;
    return this;
  }

  /**
   * Puts a wrapper between the node and the adapter of a port, as {@link NodePorts#wrap} describes.
   * If a port has several wrappers, the node calls the last one first.
   */
  public <T> NodeBuilder wrap(Class<T> port, UnaryOperator<T> wrapper) {
    wrappers.add(new NodePorts.Wrapper<>(port, wrapper));
    return this;
  }

  // ---- start

  /**
   * Starts the node. When this method returns, the node is accepting connections, has joined its
   * channels, and is connecting to its bootstrap peers.
   *
   * @throws IllegalStateException if the endpoint or the TLS files are missing, or if this builder
   *     has already started a node
   * @throws ConfigurationException if a channel cannot be joined; this exception and the following
   *     ones have single-line messages
   * @throws dev.hearsay.crypto.base.CryptoConfigurationException if the MSP directory cannot be
   *     used
   * @throws dev.hearsay.domain.port.CommException if a TLS file or the port cannot be used
   */
  public EmbeddedNode start() {
    if (started) {
      throw new IllegalStateException(
          "this builder has already started a node: create a new builder");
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
      closer.closeAfter(e);
      throw new ConfigurationException(
          String.valueOf(e.getMessage()), Objects.requireNonNullElse(e.getCause(), e));
    } catch (Throwable e) {
      closer.closeAfter(e);
      throw e;
    }
  }

  private EmbeddedNode start(ListenAddress address) {
    CryptoAdapter unwrapped = identity.open(keys, algorithm);
    Map<ChannelId, Callbacks.OfChannel> consumers = new LinkedHashMap<>();
    Map<ChannelId, GapPolicy> policies = new LinkedHashMap<>();
    Map<ChannelId, Channel> byId = new LinkedHashMap<>();
    Map<ChannelId, Optional<Path>> stores = new LinkedHashMap<>();
    List<ChannelFile> files = new ArrayList<>();

    ConfigurationPool pool = new ConfigurationPool();
    for (Channel channel : channels) {
      // A method reference would load Bouncy Castle, which a SHA-256 block does not need.
      HashFunctions functions = name -> SignatureProvider.hashNamed(name);
      ChannelFile file = ChannelFile.read(channel.file(), functions).sharing(pool);
      var consumer =
          new Callbacks.OfChannel(channel.blocks(), channel.gaps(), channel.hasOwnLedger());
      if (consumers.putIfAbsent(file.channel(), consumer) != null) {
        throw new SetupException(
            "%s: channel '%s' is specified twice; specify one block per channel"
                .formatted(channel.file(), file.channel()));
      }
      byId.put(file.channel(), channel);
      files.add(file);
      policies.put(file.channel(), channel.gaps());
      Path log = channel.blockLog();
      stores.put(
          file.channel(),
          Optional.ofNullable(log == null ? privateDataFile : FileNames.sibling(log, ".private")));
    }
    NodeRuntime runtime = closer.register(new NodeRuntime());
    TransportAdapter links = transport == null ? serve(address) : transport;
    Endpoint reached = Endpoint.of(address.host(), portOf(address, links));
    Callbacks callbacks = new Callbacks(consumers, listeners, EventListeners.CALLBACK_TIMEOUT);
    NodePorts ports = ports(links, unwrapped, callbacks.listeners());
    CryptoAdapter own = new CryptoAdapter(ports.crypto(), ports.advisor(), ports.channels());
    SelfDescription self =
        AdvertisedEndpoints.describe(reached, externalEndpoint, own.service().self());
    ChannelManager joined = closer.register(new ChannelManager(files, policies));

    // The orderer client starts later than the node, but its transports must outlive the node.
    Closer afterNode = closer.register(new Closer());
    LedgerStore store =
        channel ->
            Objects.requireNonNull(byId.get(channel.channel())).ledger().apply(own).open(channel);
    NodeStartup startup =
        new NodeStartup(
            new StartupPlan(bootstrap, joined, delivery()),
            maker ->
                callbacks.listenTo(
                    RunningNode.launch(
                        settings(), self, ports, runtime, maker, LoopPorts.defaults(runtime))),
            new CommitPorts(own.service(), FORMAT, backfills ? store : store.withoutBackfill()),
            service -> ordererClient(own.service(), service.metrics(), afterNode),
            (service, resources) ->
                List.of(
                    resources.register(new EmbeddedPrivateData(service, own.service(), stores)),
                    callbacks));
    FullNode node = closer.register(startup.serve(GossipNode::new));
    closer.register(callbacks);
    node.joinChannels();
    callbacks.flush();
    return new EmbeddedNode(node, reached, joined, callbacks, closer);
  }

  private NodePorts ports(TransportAdapter links, CryptoAdapter crypto, GossipMetrics listener) {
    NodePorts ports =
        new NodePorts(
                links.comm(),
                new ProtobufCodec(),
                crypto.service(),
                crypto.advisor(),
                crypto.channels(),
                links.trust(),
                listener)
            .withBlockFormat(FORMAT);
    for (NodePorts.Wrapper<?> wrapper : wrappers) {
      ports = wrapper.apply(ports);
    }
    return strategies == null ? ports : ports.withStrategy(strategies);
  }

  private NodeSettings settings() {
    return settings.with(settings.features().with(features -> features.compresses &= compresses));
  }

  private DeliveryClientSettings delivery() {
    return new DeliveryClientSettings(
        leadership, election, DeliverySettings.defaults(), List.of(), gossipsBlocks);
  }

  private OrdererClient ordererClient(
      MessageCryptoService crypto, GossipMetrics metrics, Closer owner) {
    return new GrpcOrdererClient(
        GrpcOrdererSettings.defaults(security()),
        owner.register(new GrpcTransports()),
        crypto.self().identity(),
        new RequestSigner(crypto, metrics),
        InstantSource.system(),
        limits().sizes(),
        proxy.isEmpty() ? System.getenv() : Map.of("HTTPS_PROXY", proxy));
  }

  /** Starts the node's own server, so that its port is known. */
  private TransportAdapter serve(ListenAddress address) {
    ListenAddress where = listen != null ? listen : address.localInterface();
    GrpcComm comm = grpc(new Listen.OwnServer(where.host(), where.port()));
    comm.bind();
    return TransportAdapter.of(comm, comm::port);
  }

  private int portOf(ListenAddress address, TransportAdapter links) {
    if (address.port() != 0) {
      return address.port();
    }
    if (transport == null) {
      return links.port().getAsInt();
    }
    throw new SetupException(
        "endpoint %s: specify the port at which other peers reach the node".formatted(address));
  }
}
