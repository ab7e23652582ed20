// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Provides;
import com.google.inject.multibindings.Multibinder;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.loop.SecureRandomness;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeInbox;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.wire.ProtobufCodec;
import java.util.List;
import java.util.Set;

/**
 * Collects the ports into the records that the hexagon takes, and binds the ports whose default
 * adapter needs no settings. Other modules bind the transport ports, the crypto ports and {@link
 * OffloadFactory}.
 */
@InternalApi
public final class NodePortsModule extends AbstractModule {
  /** Returns the binder for the listeners that together make up {@link GossipMetrics}. */
  public static Multibinder<GossipMetrics> listeners(Binder binder) {
    return Multibinder.newSetBinder(binder, GossipMetrics.class).permitDuplicates();
  }

  @Override
  protected void configure() {
    listeners(binder());
    bind(MessageCodec.class).toInstance(new ProtobufCodec());
    bind(Compressor.class).toInstance(new Deflate());
    bind(SchedulerFactory.class).toInstance(NodeInbox::timers);
    bind(Randomness.class).toInstance(new SecureRandomness());
  }

  @Provides
  @LazySingleton
  GossipMetrics metrics(Set<GossipMetrics> listeners) {
    return GossipMetrics.all(List.copyOf(listeners));
  }

  /** Whoever has created the transport, the node closes it, even if the node fails to start. */
  @Provides
  @ForNode
  Comm transport(Comm bound, NodeResources resources) {
    return resources.add(() -> bound);
  }

  /** The transport comes first, so that bad TLS files are reported without waiting for an HSM. */
  @Provides
  @LazySingleton
  NodePorts ports(
      @ForNode Comm comm,
      TlsTrust tls,
      MessageCodec codec,
      MessageCryptoService crypto,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      GossipMetrics metrics) {
    return new NodePorts(comm, codec, crypto, advisor, channels, tls, metrics);
  }

  @Provides
  LoopPorts loop(OffloadFactory offload, SchedulerFactory timers, Randomness randomness) {
    return new LoopPorts(offload, timers, randomness);
  }
}
