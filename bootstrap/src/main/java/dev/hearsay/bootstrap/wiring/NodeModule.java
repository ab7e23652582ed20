// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Injector;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.gossip.ServiceModule;
import dev.hearsay.bootstrap.gossip.UnusedBindings;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a gossip node from its adapters. New applications need only {@link
 * dev.hearsay.bootstrap.gossip.GossipModule}, which has defaults for all adapters.
 *
 * <p>Other modules must bind {@link Comm}, {@link TlsTrust}, {@link MessageCodec}, {@link
 * MessageCryptoService}, {@link ChannelConfigurations} and {@link SecurityAdvisor}. Those modules
 * may also add listeners with a {@link ListenerModule}. Without a {@link HearsayModule}, the node
 * does not use a binding of {@code GossipMetrics} or of the node loop's ports. It logs a warning
 * for each port that is bound in vain.
 */
public final class NodeModule extends AbstractModule {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  private final NodePlan plan;
  private final NodeRuntime runtime;

  /**
   * Creates the module for one node.
   *
   * @param runtime the threads that all nodes in the process share
   */
  public NodeModule(NodePlan plan, NodeRuntime runtime) {
    this.plan = plan;
    this.runtime = runtime;
  }

  @Override
  protected void configure() {
    install(new ServiceModule());
  }

  @Provides
  @Singleton
  SelfDescription self(MessageCryptoService crypto) {
    return new SelfDescription(
        plan.externalEndpoint(), plan.internalEndpoint(), Bytes.EMPTY, crypto.self());
  }

  /**
   * Provides the node. The ports are injected first, so that bad TLS files are reported without
   * waiting for an HSM.
   */
  @Provides
  @Singleton
  AssembledNode node(
      NodePorts ports, SelfDescription self, ServiceModule.Starter starter, Injector injector) {
    // Not an error, because an existing application may bind a port for its own use.
    UnusedBindings.in(injector)
        .ifPresent(unused ->
            LOG.warn(
                "the node does not use the binding of {}; a listener belongs in a ListenerModule",
                unused));
    return new AssembledNode(self, ports, maker -> starter.start(plan.settings(), runtime, maker));
  }
}
