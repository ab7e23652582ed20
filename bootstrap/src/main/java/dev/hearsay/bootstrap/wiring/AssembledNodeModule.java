// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.AdvertisedEndpoints;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.bootstrap.gossip.WiringCheck;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.TransportAdapter;
import java.util.Map;
import java.util.Optional;

/**
 * Provides the {@link AssembledNode}, for both {@link HearsayModule} and {@link NodeModule}. Each
 * of them binds {@link NodePorts} and {@link Compressor} in its own way.
 */
final class AssembledNodeModule extends AbstractModule {
  /** The types that the node ignores unless they are passed to their own module. */
  private static final Map<Class<?>, String> NEEDS_A_MODULE =
      Map.of(
          CryptoAdapter.class, "pass it to a CryptoAdapterModule",
          TransportAdapter.class, "pass it to a TransportAdapterModule",
          GossipMetrics.class, "pass it to a ListenerModule");

  private final NodePlan plan;
  private final NodeRuntime runtime;

  AssembledNodeModule(NodePlan plan, NodeRuntime runtime) {
    this.plan = plan;
    this.runtime = runtime;
  }

  @Override
  protected void configure() {
    bind(WiringCheck.class);
    OptionalBinder.newOptionalBinder(binder(), LoopPorts.class);
  }

  @Provides
  SelfDescription self(MessageCryptoService crypto) {
    return AdvertisedEndpoints.describe(
        plan.internalEndpoint(), plan.externalEndpoint(), crypto.self());
  }

  @Provides
  @Singleton
  AssembledNode node(
      NodePorts ports,
      SelfDescription self,
      Compressor compressor,
      Optional<LoopPorts> bound,
      WiringCheck check) {
    LoopPorts loop = bound.orElseGet(() -> LoopPorts.defaults(runtime));
    return new AssembledNode(
        self,
        ports,
        maker -> {
          check.report(ports, compressor, loop);
          check.warnIfUnused(NEEDS_A_MODULE);
          NodeMaker nodes = BuiltInMaker.withCompressor(maker, compressor);
          return RunningNode.start(plan.settings(), self, ports, runtime, nodes, loop);
        });
  }
}
