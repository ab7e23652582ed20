// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.AdvertisedEndpoints;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.bootstrap.gossip.CryptoPortsModule;
import dev.hearsay.bootstrap.gossip.Injectors;
import dev.hearsay.bootstrap.gossip.LifecycleModule;
import dev.hearsay.bootstrap.gossip.NodePortsModule;
import dev.hearsay.bootstrap.gossip.TransportPortsModule;
import dev.hearsay.bootstrap.gossip.WiringCheck;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.startup.NodeStartup;
import dev.hearsay.peer.startup.StartupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The composition root: a complete node, from gossip to the ledger. {@code hearsay node}, {@code
 * demo} and {@code bench} differ only in the adapter modules that they pass in. To replace any
 * port, override its binding:
 *
 * <pre>{@code
 * Module node = Modules.override(new HearsayModule(plan, startup, runtime, adapters))
 *     .with(binder -> binder.bind(OrdererClient.class).toInstance(myClient));
 * FullNode running = Assembly.injector(node).getInstance(NodeStartup.class).start();
 * }</pre>
 *
 * <p>An override of {@code GossipMetrics} replaces all listeners. At startup, the node logs the
 * class behind each port of the gossip service.
 */
public final class HearsayModule extends AbstractModule {
  private final NodePlan plan;
  private final StartupPlan startup;
  private final NodeRuntime runtime;
  private final List<Module> adapters;

  /**
   * Creates the module for one node.
   *
   * @param runtime the threads that all nodes in the process share
   * @param adapters the modules that bind a {@link CryptoAdapter}, a {@link TransportAdapter} and
   *     the ledger ({@link LedgerModule}). Optional modules add the orderer client that a leader
   *     needs ({@link GrpcOrdererModule}), private data ({@link PrivateDataModule}), and listeners
   *     ({@link LogModule}, {@link ListenerModule})
   */
  public HearsayModule(
      NodePlan plan, StartupPlan startup, NodeRuntime runtime, List<? extends Module> adapters) {
    this.plan = plan;
    this.startup = startup;
    this.runtime = runtime;
    this.adapters = List.copyOf(adapters);
  }

  @Override
  protected void configure() {
    install(new LifecycleModule());
    install(new TransportPortsModule());
    install(new CryptoPortsModule());
    install(new NodePortsModule());
    bind(WiringCheck.class);
    bind(OffloadFactory.class).toInstance(LoopPorts.defaults(runtime).offload());
    install(new BlockFormatModule());
    adapters.forEach(this::install);
    Multibinder.newSetBinder(binder(), CommitListener.class);
    OptionalBinder.newOptionalBinder(binder(), OrdererClient.class);
    OptionalBinder.newOptionalBinder(binder(), PrivateDataModule.Handlers.class);
  }

  @Provides
  SelfDescription self(NodePorts ports) {
    return AdvertisedEndpoints.describe(
        plan.internalEndpoint(), plan.externalEndpoint(), ports.crypto().self());
  }

  @Provides
  @Singleton
  CommitPorts commitPorts(MessageCryptoService crypto, BlockFormat format, LedgerStore ledgers) {
    return new CommitPorts(crypto, format, ledgers);
  }

  @Provides
  @Singleton
  NodeStartup startup(
      NodePorts ports,
      SelfDescription self,
      LoopPorts loop,
      WiringCheck check,
      CommitPorts commit,
      Optional<Provider<OrdererClient>> orderers,
      Optional<PrivateDataModule.Handlers> privateData,
      Set<CommitListener> listeners) {
    return new NodeStartup(
        startup,
        maker -> {
          check.report(ports, loop);
          return RunningNode.launch(plan.settings(), self, ports, runtime, maker, loop);
        },
        commit,
        node -> Injectors.provide(orderers.orElseThrow(HearsayModule::noOrdererClient)),
        (node, closer) -> {
          List<CommitListener> all = new ArrayList<>(listeners);
          privateData.ifPresent(
              handlers -> all.add(listenerOf(closer.register(handlers.start(node)))));
          return all;
        });
  }

  private static IllegalStateException noOrdererClient() {
    return new IllegalStateException(
        "a node that may lead needs an OrdererClient: add a GrpcOrdererModule");
  }

  private static CommitListener listenerOf(PrivateDataHandler handler) {
    return new CommitListener.Ignoring() {
      @Override
      public void startsAt(ChannelId channel, long height, BlockReader ledger) {
        handler.resume(channel, height, ledger);
      }

      @Override
      public void committing(ChannelId channel, long number, Bytes block) {
        handler.committed(channel, number, block);
      }
    };
  }
}
