// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Injector;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.gossip.PortBindings;
import dev.hearsay.bootstrap.gossip.ServiceModule;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a gossip node from its adapters. New applications need only {@link
 * dev.hearsay.bootstrap.gossip.GossipModule}, which has defaults for all adapters.
 *
 * <p>Other modules must bind {@link Comm}, {@link TlsTrust}, {@link MessageCodec}, {@link
 * MessageCryptoService}, {@link ChannelConfigurations} and {@link SecurityAdvisor}. Those modules
 * may also bind {@link GossipMetrics}, or add listeners to the set of {@code GossipMetrics}. The
 * node logs a warning if it does not use the binding of a port.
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
    new PortBindings(injector)
        .unused(TransportAdapter.class, PrivateDataFormat.class)
        .ifPresent(unused -> LOG.warn("the node does not use the binding of {}", unused));
    return new AssembledNode(self, ports, maker -> starter.start(plan.settings(), runtime, maker));
  }
}
