// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.grpc.GrpcComm;
import dev.hearsay.grpc.GrpcSettings;
import dev.hearsay.grpc.GrpcTransports;
import dev.hearsay.grpc.Listen;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.metrics.PrometheusGossipMetrics;
import io.grpc.ServerBuilder;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The gossip service with its gRPC, Bouncy Castle and Prometheus adapters. This is Fabric's {@code
 * gossip.New}. {@link ServiceModule} describes when the node starts, and what it closes.
 *
 * <pre>{@code
 * var module = new GossipModule("Org1MSP", directory, "localhost:7051").bootstrap("localhost:7052");
 * try (GossipService node = module.start()) {
 *   Await.result(node.joinChan(channel), Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>An application that has its own injector installs the module instead, and injects {@link
 * GossipService}.
 *
 * <p>To replace an adapter, bind {@link TransportAdapter} or {@link CryptoAdapter} in an override,
 * and pass it to {@link #start} or {@code Modules.override}. The replaced adapter is never created.
 * The new adapter can inject {@link ConfiguredNode} for the node's files and listen address. To add
 * behavior to whichever adapter is bound, call {@link #wrap}. A binding of a single port can also
 * inject {@link GrpcComm}, {@link BcCrypto} or {@link PrometheusGossipMetrics}, but the node does
 * not start if that would bring back a replaced adapter.
 *
 * <p>These bindings can be overridden too: {@link NodeSettings}, {@link CryptoSettings}, {@link
 * TlsCredentials}, {@link TransportSecurity}, {@link Listen}, {@link GrpcSettings}, {@link
 * NodeRuntime} and {@link GrpcTransports}. Nodes can share the threads of the last two, which the
 * application must then close.
 *
 * <p>Configure the module before you create the injector. Not thread-safe.
 */
public final class GossipModule extends AbstractModule {
  private static final String LISTEN_OR_SERVER =
      "call either listen or server, because the application's server has its own listen address";

  private final String mspId;
  private final Path directory;
  private final ListenAddress endpoint;
  private final ServiceModule service;
  private @Nullable ListenAddress listen;
  private @Nullable ServerBuilder<?> server;

  /**
   * Creates the module for one node.
   *
   * @param mspId the MSP ID of the node's organization, such as {@code Org1MSP}
   * @param directory contains the node's {@code msp} directory, and a {@code tls} directory with
   *     {@code server.crt}, {@code server.key} and {@code ca.crt}
   * @param endpoint the {@code host:port} address at which peers reach the node, which should not
   *     be a {@linkplain ServiceModule#ServiceModule wildcard}. If the node runs its own gRPC
   *     server, port 0 selects a free port
   * @throws IllegalArgumentException if the endpoint is not in the form {@code host:port}
   */
  public GossipModule(String mspId, Path directory, String endpoint) {
    this.mspId = Objects.requireNonNull(mspId, "mspId");
    this.directory = Objects.requireNonNull(directory, "directory");
    this.endpoint = ListenAddress.require("endpoint", endpoint);
    this.service = new ServiceModule(endpoint);
  }

  /** Adds bootstrap peers; see {@link ServiceModule#bootstrap}. */
  public GossipModule bootstrap(String... peers) {
    service.bootstrap(peers);
    return this;
  }

  /** Sets the address for other organizations; see {@link ServiceModule#externalEndpoint}. */
  public GossipModule externalEndpoint(String address) {
    service.externalEndpoint(address);
    return this;
  }

  /** Replaces the default timing settings and limits, which are based on Fabric's. */
  public GossipModule settings(NodeSettings changed) {
    service.settings(changed);
    return this;
  }

  /** Adds a listener for the node's events, next to the {@link PrometheusGossipMetrics}. */
  public GossipModule metrics(GossipMetrics listener) {
    service.metrics(listener);
    return this;
  }

  /** Puts a wrapper in front of a port's adapter; see {@link ServiceModule#wrap}. */
  public <T> GossipModule wrap(Class<T> port, UnaryOperator<T> wrapper) {
    service.wrap(port, wrapper);
    return this;
  }

  /**
   * Sets the address that the node listens on, which is never advertised. By default, the node
   * listens on the endpoint's port on all interfaces, or only on the loopback interface if the
   * endpoint's host is {@code localhost} or a loopback address.
   *
   * @throws IllegalArgumentException if the address is not in the form {@code host:port} or {@code
   *     :port}, or has port 0 although the endpoint has a fixed port
   * @throws IllegalStateException if a {@link #server} is set
   */
  public GossipModule listen(String address) {
    checkState(server == null, LISTEN_OR_SERVER);
    ListenAddress parsed = ListenAddress.require("listen address", address);
    checkArgument(
        parsed.port() != 0 || endpoint.port() == 0,
        "listen address %s: specify the port at which connections to %s arrive",
        parsed,
        endpoint);
    listen = parsed;
    return this;
  }

  /**
   * Serves gossip on the application's gRPC server instead of the node's own. The node then starts
   * with the injector, as in {@code Stage.PRODUCTION}, and adds its service to the builder. Build
   * and start the server afterward.
   *
   * <p>The server must present the node's TLS certificate and request a certificate from each
   * client. Raise its {@code maxInboundMessageSize}, because gRPC's default of 4 MiB rejects larger
   * blocks. To shut down, close the node first, and then stop the server as {@link
   * dev.hearsay.grpc.GossipGrpcService} describes.
   *
   * @throws IllegalArgumentException if the endpoint has port 0
   * @throws IllegalStateException if a {@link #listen} address is set
   */
  public GossipModule server(ServerBuilder<?> builder) {
    checkArgument(
        endpoint.port() != 0,
        "endpoint %s: specify the port of the application's server",
        endpoint);
    checkState(listen == null, LISTEN_OR_SERVER);
    server = Objects.requireNonNull(builder, "builder");
    return this;
  }

  /**
   * Returns an override that binds {@link TransportAdapter} to a provider's transport, such as
   * {@code new TcpTransport()}. The node's endpoint must have a port other than 0.
   */
  public static Module transport(TransportProvider provider) {
    return new TransportProviderModule(provider);
  }

  /**
   * Starts a new node in an injector of its own. The caller must close the node.
   *
   * @param overrides modules whose bindings replace this module's, such as {@link #transport}
   * @throws RuntimeException the cause of a failed start, without Guice's wrapper. Guice's own
   *     exceptions remain for errors in the overrides, such as a duplicate binding
   */
  public GossipService start(Module... overrides) {
    return Injectors.start(this, overrides);
  }

  @Override
  protected void configure() {
    install(new GrpcModule());
    install(new BouncyCastleModule());
    install(new PrometheusModule());
    install(service);

    ListenAddress address = Objects.requireNonNullElse(listen, endpoint.localInterface());
    install(new AdapterSettingsModule(mspId, directory, address));
    if (server == null) {
      bind(Listen.class).toInstance(new Listen.OwnServer(address.host(), address.port()));
    } else {
      install(new SharedServerModule(server));
    }
  }
}
