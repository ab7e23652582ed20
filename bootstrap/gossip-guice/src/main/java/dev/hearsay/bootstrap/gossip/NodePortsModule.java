// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Key;
import com.google.inject.Provides;
import com.google.inject.TypeLiteral;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.loop.SecureRandomness;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeInbox;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.routing.StrategyProvider;
import dev.hearsay.wire.ProtobufCodec;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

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

  /**
   * Returns the binder for the logger of the node's events, which is named after the node by
   * default.
   */
  public static OptionalBinder<Logger> logger(Binder binder) {
    return OptionalBinder.newOptionalBinder(binder, Key.get(Logger.class, ForNode.class));
  }

  /** Returns the binder for the wrappers, of which the last one is the outermost. */
  static Multibinder<NodePorts.Wrapper<?>> wrappers(Binder binder) {
    return Multibinder.newSetBinder(binder, new TypeLiteral<NodePorts.Wrapper<?>>() {})
        .permitDuplicates();
  }

  @Override
  protected void configure() {
    listeners(binder());
    logger(binder());
    wrappers(binder());
    OptionalBinder.newOptionalBinder(binder(), StrategyProvider.class);
    OptionalBinder.newOptionalBinder(binder(), BlockFormat.class);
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
  @ForNode
  NodePorts adapters(
      @ForNode Comm comm,
      TlsTrust tls,
      MessageCodec codec,
      MessageCryptoService crypto,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      GossipMetrics metrics,
      Compressor compressor,
      Optional<StrategyProvider> strategy,
      @ForNode Optional<Logger> logger,
      Optional<BlockFormat> blockFormat) {
    return new NodePorts(
        comm,
        codec,
        crypto,
        advisor,
        channels,
        tls,
        metrics,
        compressor,
        strategy.orElse(null),
        logger.orElse(null),
        blockFormat.orElseGet(FabricBlockFormat::new));
  }

  @Provides
  @LazySingleton
  NodePorts wrapped(@ForNode NodePorts adapters, Set<NodePorts.Wrapper<?>> wrappers) {
    NodePorts ports = adapters;
    for (NodePorts.Wrapper<?> wrapper : wrappers) {
      ports = wrapper.apply(ports);
    }
    return ports;
  }

  @Provides
  LoopPorts loop(OffloadFactory offload, SchedulerFactory timers, Randomness randomness) {
    return new LoopPorts(offload, timers, randomness);
  }
}
