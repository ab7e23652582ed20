// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.bootstrap.gossip.NodePortsModule;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import java.util.List;
import java.util.Set;

/**
 * Creates a gossip node from its adapters, without starting it. New applications need only {@link
 * dev.hearsay.bootstrap.gossip.GossipModule} or {@link dev.hearsay.bootstrap.gossip.ServiceModule}.
 *
 * <p>Other modules must bind {@link Comm}, {@link TlsTrust}, {@link MessageCodec}, {@link
 * MessageCryptoService}, {@link ChannelConfigurations} and {@link SecurityAdvisor}. Those modules
 * may also add listeners with a {@link ListenerModule}, and bind {@link LoopPorts}. This module
 * neither binds nor takes {@link GossipMetrics} and the loop's individual ports, because existing
 * applications bind those types for their own use; {@link HearsayModule} binds them.
 */
public final class NodeModule extends AbstractModule {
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
    NodePortsModule.listeners(binder());
    bind(Compressor.class).toInstance(new Deflate());
    install(new AssembledNodeModule(plan, runtime));
  }

  @Provides
  @Singleton
  NodePorts ports(
      Comm comm,
      TlsTrust tls,
      MessageCodec codec,
      MessageCryptoService crypto,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      Set<GossipMetrics> listeners) {
    GossipMetrics metrics = GossipMetrics.all(List.copyOf(listeners));
    return new NodePorts(comm, codec, crypto, advisor, channels, tls, metrics);
  }
}
