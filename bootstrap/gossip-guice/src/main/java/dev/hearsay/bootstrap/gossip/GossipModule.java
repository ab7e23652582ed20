// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MemberContext;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.InternalSettings;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.grpc.GossipGrpcService;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import dev.hearsay.wire.ProtobufCodec;
import io.grpc.ServerBuilder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gossip service with its gRPC, Bouncy Castle and Prometheus adapters. This is Fabric's {@code
 * gossip.New}. Each injector has one node, which starts when it is first injected:
 *
 * <pre>{@code
 * Module module = new GossipModule("Org1MSP", directory, "localhost:7051").bootstrap("localhost:7052");
 * try (GossipService node = Guice.createInjector(module).getInstance(GossipService.class)) {
 *   node.joinChan(channel);
 * }
 * }</pre>
 *
 * <p>To replace an adapter, bind its ports with {@code Modules.override}. To wrap a default
 * adapter, inject {@link GrpcComm}, {@link BcCrypto} or {@link PrometheusGossipMetrics}. An adapter
 * that calls the node must inject a {@code Provider<GossipService>}. The node refuses to start if a
 * binding of a port in its injector would have no effect, or if only some of an adapter's ports are
 * replaced. An override of {@link GossipMetrics} replaces all listeners, and the node logs a
 * warning that names them.
 *
 * <p>These bindings can be overridden too: {@link NodeSettings}, {@link CryptoSettings}, {@link
 * TlsCredentials}, {@link TransportSecurity}, {@link Listen}, {@link GrpcSettings}, {@link
 * NodeRuntime} and {@link GrpcTransports}. Closing the node closes its transport, and everything
 * that this module has created. It does not close the other objects that the application binds, so
 * nodes can share the threads of a {@code NodeRuntime} and of {@code GrpcTransports}.
 *
 * <p>In {@code Stage.PRODUCTION}, or with a {@link #server}, the node starts while the injector is
 * being created. Guice cannot close the node if another singleton then fails, so give such a node
 * an injector of its own if the application survives that failure.
 *
 * <p>Configure the module before you create the injector. Not thread-safe.
 */
public final class GossipModule extends AbstractModule {
  private final String mspId;
  private final Path directory;
  private final ListenAddress endpoint;
  private final List<Seed> bootstrap = new ArrayList<>();
  private final List<GossipMetrics> listeners = new ArrayList<>();
  private NodeSettings settings = NodeSettings.defaults();
  private @Nullable Endpoint externalEndpoint;
  private @Nullable ServerBuilder<?> server;

  /**
   * Creates the module for one node.
   *
   * @param mspId the MSP ID of the node's organization, such as {@code Org1MSP}
   * @param directory contains the node's {@code msp} directory, and a {@code tls} directory with
   *     {@code server.crt}, {@code server.key} and {@code ca.crt}
   * @param endpoint the {@code host:port} address at which peers reach the node. The node listens
   *     on all interfaces, unless the host is {@code localhost} or a loopback address. If the node
   *     runs its own gRPC server, port 0 selects a free port
   * @throws IllegalArgumentException if the endpoint is not in the form {@code host:port}
   */
  public GossipModule(String mspId, Path directory, String endpoint) {
    this.mspId = Objects.requireNonNull(mspId, "mspId");
    this.directory = Objects.requireNonNull(directory, "directory");
    this.endpoint = ListenAddress.require("endpoint", endpoint);
  }

  /**
   * Adds bootstrap peers, which must be in the local organization. The node keeps trying to contact
   * them until they respond, and skips its own endpoint.
   *
   * @throws IllegalArgumentException if an address is not in the form {@code host:port}
   */
  public GossipModule bootstrap(String... peers) {
    Stream.of(peers).map(Endpoint::parse).map(Seed.Bootstrap::new).forEach(bootstrap::add);
    return this;
  }

  /**
   * Sets the address at which other organizations reach the node, if it differs from the endpoint.
   * An empty string hides the node from other organizations, and from Fabric's service discovery.
   *
   * @throws IllegalArgumentException if the address is neither empty nor in the form {@code
   *     host:port}
   */
  public GossipModule externalEndpoint(String address) {
    externalEndpoint = address.isEmpty() ? Endpoint.NONE : Endpoint.parse(address);
    return this;
  }

  /** Replaces the default timing settings and limits, which are based on Fabric's. */
  public GossipModule settings(NodeSettings changed) {
    settings = Objects.requireNonNull(changed, "settings");
    return this;
  }

  /** Adds a listener for the node's events, next to the {@link PrometheusGossipMetrics}. */
  public GossipModule metrics(GossipMetrics listener) {
    listeners.add(Objects.requireNonNull(listener, "listener"));
    return this;
  }

  /**
   * Serves gossip on the application's gRPC server instead of the node's own. The node then starts
   * with the injector, and adds its service to the builder. Build and start the server afterward.
   *
   * <p>The server must present the node's TLS certificate and request a certificate from each
   * client. Raise its {@code maxInboundMessageSize}, because gRPC's default of 4 MiB rejects larger
   * blocks.
   *
   * @throws IllegalArgumentException if the endpoint has port 0
   */
  public GossipModule server(ServerBuilder<?> builder) {
    if (endpoint.port() == 0) {
      throw new IllegalArgumentException(
          "endpoint " + endpoint + ": specify the port of the application's server");
    }
    server = Objects.requireNonNull(builder, "builder");
    return this;
  }

  /**
   * Returns an override that binds {@link Comm} and {@link TlsTrust} to a provider's transport,
   * such as {@code new TcpTransport()}. The node's endpoint must have a port other than 0.
   */
  public static Module transport(TransportProvider provider) {
    return binder -> {
      Provider<MemberContext> node = binder.getProvider(MemberContext.class);
      Provider<NodeOwner> owner = binder.getProvider(NodeOwner.class);
      Supplier<TransportAdapter> adapter = Suppliers.memoize(() -> provider.create(node.get()));
      binder.bind(Comm.class).toProvider(() -> owner.get().own(adapter.get()::comm));
      binder.bind(TlsTrust.class).toProvider(() -> adapter.get().trust());
    };
  }

  @Override
  protected void configure() {
    // The node is bound first, because Guice creates eager singletons in the order of their
    // bindings.
    NodeOwner owner = new NodeOwner();
    Provider<Injector> injector = getProvider(Injector.class);
    var node = bind(GossipService.class).toProvider(() -> owner.start(injector.get(), this::start));
    if (server == null) {
      node.in(Singleton.class);
    } else {
      node.asEagerSingleton();
    }

    install(new ServiceModule());
    install(new DefaultsModule(getProvider(NodeRuntime.class)));
    install(new GrpcModule(() -> newTransport(injector.get(), owner)));
    install(new BouncyCastleModule(() -> newCrypto(injector.get(), owner)));
    install(new PrometheusModule(getProvider(PrometheusGossipMetrics.class)));
    bind(PrometheusGossipMetrics.class).toInstance(new PrometheusGossipMetrics());
    listeners.forEach(each -> ServiceModule.listeners(binder()).addBinding().toInstance(each));
    bind(NodeOwner.class).toInstance(owner);
    bind(MessageCodec.class).toInstance(new ProtobufCodec());
    bind(NodeSettings.class).toInstance(settings);
    bind(CryptoSettings.class).toInstance(CryptoSettings.of(directory.resolve("msp"), mspId));
    bind(NodeRuntime.class).toProvider(() -> owner.own(NodeRuntime::new)).in(Singleton.class);
    bind(GrpcTransports.class).toProvider(() -> owner.own(GrpcTransports::new)).in(Singleton.class);
    OptionalBinder.newOptionalBinder(binder(), StrategyProvider.class);
  }

  private GrpcComm newTransport(Injector injector, NodeOwner owner) {
    String fix = endpoint.port() == 0 ? "specify a port other than 0" : "bind TlsTrust too";
    owner.requireChosen(Comm.class, server == null ? fix : "do not pass a gRPC server");
    GrpcSettings grpc = injector.getInstance(GrpcSettings.class);
    GrpcTransports threads = injector.getInstance(GrpcTransports.class);
    return owner.own(() -> new GrpcComm(grpc, threads));
  }

  private static BcCrypto newCrypto(Injector injector, NodeOwner owner) {
    owner.requireChosen(
        MessageCryptoService.class, "bind SecurityAdvisor and ChannelConfigurations too");
    return BcCrypto.open(
        injector.getInstance(CryptoSettings.class),
        SignatureProvider.select(ProviderPreference.AUTO),
        Instant.now());
  }

  @Provides
  TlsCredentials tlsFiles() {
    return MemberContext.tlsFiles(directory.resolve("tls"));
  }

  @Provides
  MemberContext context(TlsCredentials tls, MessageCodec codec) {
    String host = endpoint.localInterface().host();
    return new MemberContext(
        new OrgId(mspId), directory.resolve("msp"), tls, host, endpoint.port(), codec, directory);
  }

  @Provides
  TransportSecurity security(TlsCredentials files) {
    return new TransportSecurity.MutualTls(
        new TransportSecurity.KeyFiles(files.certificate(), files.key()),
        new TransportSecurity.KeyFiles(files.clientCertificate(), files.clientKey()),
        files.roots(),
        new TransportSecurity.ClientAuth.HashOnly(),
        List.of(TransportSecurity.TlsVersion.values()));
  }

  @Provides
  Listen listen() {
    return server == null
        ? new Listen.OwnServer(endpoint.localInterface().host(), endpoint.port())
        : new Listen.EmbeddersServer();
  }

  @Provides
  GrpcSettings grpcSettings(Listen listen, TransportSecurity security) {
    return GrpcSettings.defaults(listen, security);
  }

  @Provides
  SelfDescription self(NodePorts ports, Provider<GrpcComm> grpc) {
    int port = endpoint.port() == 0 ? grpc.get().bind() : endpoint.port();
    Endpoint internal = Endpoint.of(endpoint.host(), port);
    Endpoint external = Objects.requireNonNullElse(externalEndpoint, internal);
    return new SelfDescription(external, internal, Bytes.EMPTY, ports.crypto().self());
  }

  @Provides
  NodeMaker maker(Optional<StrategyProvider> strategy) {
    return BuiltInMaker.of(
        node -> strategy.orElseGet(node.push()::strategyProvider), InternalSettings.defaults());
  }

  private RunningNode start(Injector injector) {
    if (server != null) {
      GossipGrpcService service = injector.getInstance(GrpcComm.class).service();
      server.addService(service).addStreamTracerFactory(service.streamEndings());
    }
    RunningNode node =
        injector
            .getInstance(ServiceModule.Starter.class)
            .start(
                injector.getInstance(NodeSettings.class),
                injector.getInstance(NodeRuntime.class),
                injector.getInstance(NodeMaker.class));
    bootstrap.forEach(node::connect);
    return node;
  }
}
