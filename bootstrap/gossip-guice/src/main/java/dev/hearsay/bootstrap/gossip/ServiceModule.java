// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.base.ListenAddress;
import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.NodeMaker;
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
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
 * Injector injector = Guice.createInjector(new ServiceModule("peer0:7051"), adapters);
 * try (GossipService node = injector.getInstance(GossipService.class)) {
 *   Await.result(node.joinChan(channel), Duration.ofMinutes(1));
 * }
 * }</pre>
 *
 * <p>Each injector has one node, which starts when it is first injected. To wrap or replace a
 * single port, bind the port with {@code Modules.override}. An override of {@link GossipMetrics}
 * replaces all listeners. An adapter that calls the node must inject a {@code
 * Provider<GossipService>}. At startup, the node logs the class behind each port.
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
  private @Nullable Endpoint externalEndpoint;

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
   * An empty string hides the node from other organizations, and from Fabric's service discovery.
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
    OptionalBinder.newOptionalBinder(binder(), StrategyProvider.class);
  }

  /** Asks for the adapter only if it must, because both of its ports may have been replaced. */
  @Provides
  SelfDescription self(NodePorts ports, @ForNode Provider<TransportAdapter> transport) {
    int port = endpoint.port() == 0 ? FreePort.of(transport.get(), ports) : endpoint.port();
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

  @Provides
  NodeMaker maker(Optional<StrategyProvider> strategy) {
    return strategy.map(NodeMaker::withStrategy).orElse(BuiltInMaker.STANDARD);
  }
}
