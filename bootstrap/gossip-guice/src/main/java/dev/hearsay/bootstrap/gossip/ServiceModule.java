// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.Multibinder;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.AdvertisedEndpoints;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.gossip.NodeProvider.BootstrapPeers;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gossip service without a transport, crypto or metrics adapter. This module works without
 * gRPC, Bouncy Castle and Prometheus on the class path; {@link GossipModule} adds all three. Bind a
 * {@link TransportAdapter} and a {@link CryptoAdapter} next to it:
 *
 * <pre>{@code
 * Module adapters = binder -> {
 *   binder.bind(TransportAdapter.class).toInstance(transport);
 *   binder.bind(CryptoAdapter.class).toInstance(crypto);
 * };
 * try (GossipService node = new ServiceModule("peer0:7051").start(adapters)) {
 *   Await.result(node.joinChan(channel), Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>An application that has its own injector installs both modules instead. Each injector has one
 * node, which starts when {@link GossipService} is first injected. To add behavior to an adapter,
 * call {@link #wrap}. To replace a single port, bind the port with {@code Modules.override}. An
 * override of {@link GossipMetrics} replaces all listeners. An adapter that calls the node must
 * inject a {@code Provider<GossipService>}. At startup, the node logs the class behind each port.
 *
 * <p>Closing the node, or a failed start, closes the transport and the threads that the module has
 * created. Nothing else that the application binds is closed, so nodes can share a {@link
 * NodeRuntime} or a listener.
 *
 * <p>In {@code Stage.PRODUCTION}, the node starts while the injector is being created. Guice cannot
 * close the node if another singleton then fails, so give the node an injector of its own if the
 * application survives that failure.
 *
 * <p>Configure the module before you create the injector. Not thread-safe.
 */
public final class ServiceModule extends AbstractModule {
  private final ListenAddress endpoint;
  private final List<Endpoint> bootstrap = new ArrayList<>();
  private final List<GossipMetrics> listeners = new ArrayList<>();
  private NodeSettings settings = NodeSettings.defaults();
  private final List<NodePorts.Wrapper<?>> wrappers = new ArrayList<>();
  private @Nullable Endpoint externalEndpoint;
  private @Nullable TransportProvider transport;
  private @Nullable ListenAddress listen;
  private @Nullable TlsCredentials tls;
  private boolean hasChosenTls;

  /**
   * Creates the module for one node.
   *
   * @param endpoint the {@code host:port} address at which peers reach the node. The transport
   *     decides where the node listens. Peers on other hosts cannot dial a wildcard such as {@code
   *     0.0.0.0:7051}, so the node advertises its {@link #externalEndpoint} instead if one is set,
   *     and otherwise logs a warning
   * @throws IllegalArgumentException if the endpoint is not in the form {@code host:port}
   */
  public ServiceModule(String endpoint) {
    this.endpoint = ListenAddress.require("endpoint", endpoint);
  }

  /**
   * Adds bootstrap peers, which must be in the local organization. The node keeps trying to contact
   * them until they respond, and skips its own endpoint.
   *
   * @throws IllegalArgumentException if an address is not in the form {@code host:port}
   */
  public ServiceModule bootstrap(String... peers) {
    Stream.of(peers).map(Endpoint::parse).forEach(bootstrap::add);
    return this;
  }

  /**
   * Sets the address at which other organizations reach the node, if it differs from the endpoint.
   * An empty string hides the node from other organizations.
   *
   * @throws IllegalArgumentException if the address is neither empty nor in the form {@code
   *     host:port}
   */
  public ServiceModule externalEndpoint(String address) {
    externalEndpoint = address.isEmpty() ? Endpoint.NONE : Endpoint.parse(address);
    return this;
  }

  /** Replaces the default timing settings and limits, which are based on Fabric's. */
  public ServiceModule settings(NodeSettings changed) {
    settings = Objects.requireNonNull(changed, "settings");
    return this;
  }

  /** Adds a listener for the node's events. */
  public ServiceModule metrics(GossipMetrics listener) {
    listeners.add(Objects.requireNonNull(listener, "listener"));
    return this;
  }

  /**
   * Puts a wrapper between the node and whichever adapter is bound to a port, as {@link
   * NodePorts#wrap} describes. If a port has several wrappers, the node calls the last one first.
   */
  public <T> ServiceModule wrap(Class<T> port, UnaryOperator<T> wrapper) {
    wrappers.add(new NodePorts.Wrapper<>(port, wrapper));
    return this;
  }

  /**
   * Binds {@link TransportAdapter} to a provider's transport, such as {@code new TcpTransport()}.
   * Also call {@link #tls} or {@link #withoutTls}. The endpoint must have a port other than 0.
   */
  public ServiceModule transport(TransportProvider provider) {
    transport = Objects.requireNonNull(provider, "provider");
    return this;
  }

  /**
   * Sets the TLS files of a provider's {@link #transport}, which must be in PEM format.
   *
   * @param certificate the certificate to present to clients and servers
   * @param key the certificate's private key
   * @param authorities the CA certificates of the local organization; the CAs of other
   *     organizations come from the channel configurations
   */
  public ServiceModule tls(Path certificate, Path key, Path... authorities) {
    tls = new TlsCredentials(certificate, key, certificate, key, List.of(authorities));
    hasChosenTls = true;
    return this;
  }

  /**
   * Disables TLS for a provider's {@link #transport}. All nodes in the network must do the same.
   */
  public ServiceModule withoutTls() {
    tls = null;
    hasChosenTls = true;
    return this;
  }

  /**
   * Sets the address on which a provider's {@link #transport} listens. By default, it listens on
   * the endpoint's port on all interfaces, or only on the loopback interface if the endpoint's host
   * is {@code localhost} or a loopback address.
   *
   * @throws IllegalArgumentException if the address is not in the form {@code host:port} or {@code
   *     :port}
   */
  public ServiceModule listen(String address) {
    listen = ListenAddress.require("listen address", address);
    return this;
  }

  /**
   * Starts a new node in an injector of its own. The caller must close the node.
   *
   * @param adapters modules that bind the adapters, and may replace this module's bindings
   * @throws RuntimeException the cause of a failed start, without Guice's wrapper. Guice's own
   *     exceptions remain for errors in the given modules, such as a duplicate binding
   */
  public GossipService start(Module... adapters) {
    return Injectors.start(this, adapters);
  }

  @Override
  protected void configure() {
    install(new LifecycleModule());
    install(new TransportPortsModule());
    install(new CryptoPortsModule());
    install(new NodePortsModule());

    bind(GossipService.class).toProvider(NodeProvider.class).in(Singleton.class);
    bind(NodeProvider.Parts.class);
    bind(WiringCheck.class);

    bind(BootstrapPeers.class).toInstance(new BootstrapPeers(List.copyOf(bootstrap)));
    bind(NodeSettings.class).toInstance(settings);
    listeners.forEach(each -> NodePortsModule.listeners(binder()).addBinding().toInstance(each));
    Multibinder.newSetBinder(binder(), Runnable.class, ForNode.class);
    wrappers.forEach(each -> NodePortsModule.wrappers(binder()).addBinding().toInstance(each));
    if (transport != null) {
      install(new TransportProviderModule(transport));
    }
    if (hasChosenTls) {
      ListenAddress address = Objects.requireNonNullElse(listen, endpoint.localInterface());
      install(new TransportContextModule(tls, address));
    }
  }

  /** Asks for the adapter only if it must, because both of its ports may have been replaced. */
  @Provides
  SelfDescription self(
      NodePorts ports, @ForNode NodePorts unwrapped, @ForNode Provider<TransportAdapter> adapter) {
    int port = endpoint.port() == 0 ? FreePort.of(adapter.get(), unwrapped) : endpoint.port();
    Endpoint own = Endpoint.of(endpoint.host(), port);
    return AdvertisedEndpoints.describe(own, externalEndpoint, ports.crypto().self());
  }

  @Provides
  @LazySingleton
  NodeRuntime runtime(NodeResources resources) {
    return resources.add(NodeRuntime::new);
  }

  @Provides
  OffloadFactory offload(NodeRuntime runtime) {
    return LoopPorts.defaults(runtime).offload();
  }
}
