// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.ListenerGroup;
import dev.hearsay.domain.port.Randomness;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds the ports that need no adapter from outside the hexagon: the node loop's ports, and {@link
 * GossipMetrics} as the group of all listeners. {@link ServiceModule} does not install this module,
 * because older applications that use it have bindings of their own for these types.
 */
@InternalApi
public final class DefaultsModule extends AbstractModule {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final Provider<NodeRuntime> runtime;

  /** Creates the module for one node. The provider must always return the same runtime. */
  public DefaultsModule(Provider<NodeRuntime> runtime) {
    this.runtime = runtime;
  }

  @Override
  protected void configure() {
    Supplier<LoopPorts> defaults = Suppliers.memoize(() -> LoopPorts.defaults(runtime.get()));
    bind(OffloadFactory.class).toProvider(() -> defaults.get().offload());
    bind(SchedulerFactory.class).toProvider(() -> defaults.get().timers());
    bind(Randomness.class).toProvider(() -> defaults.get().randomness());
  }

  @Provides
  LoopPorts loop(OffloadFactory offload, SchedulerFactory timers, Randomness randomness) {
    return new LoopPorts(offload, timers, randomness);
  }

  @Provides
  @Singleton
  GossipMetrics metrics(Set<GossipMetrics> listeners) {
    return GossipMetrics.all(List.copyOf(listeners));
  }

  /** An override replaces all listeners. Whether it forwards to them cannot be known. */
  @Provides
  ServiceModule.EventSink events(GossipMetrics bound, Set<GossipMetrics> listeners) {
    for (GossipMetrics listener : listeners) {
      if (!ListenerGroup.membersOf(bound).containsAll(ListenerGroup.membersOf(listener))) {
        LOG.warn(
            "GossipMetrics is overridden, so {} receives only the events that the override"
                + " forwards; to add a listener instead, use GossipModule.metrics or a"
                + " ListenerModule",
            listener.getClass().getName());
      }
    }
    return new ServiceModule.EventSink(bound);
  }
}
