// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.Compressor;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Passes the bound adapters to the gossip service, which sees only their ports. Other modules must
 * bind {@link SelfDescription}, the codec, and the ports of the transport and crypto adapters. They
 * may add {@link #listeners}, and install a {@link DefaultsModule}.
 */
@InternalApi
public final class ServiceModule extends AbstractModule {
  /** Starts the node whose adapters have been created. */
  @FunctionalInterface
  public interface Starter {
    /** Starts the node, which then owns its transport. */
    RunningNode start(NodeSettings settings, NodeRuntime runtime, NodeMaker maker);
  }

  /** The recipient of the node's events if there is a {@link DefaultsModule}. */
  record EventSink(GossipMetrics metrics) {}

  /** The ports that decide which transport and crypto adapters the node has. */
  record MainPorts(Comm comm, MessageCryptoService crypto) {}

  /**
   * Returns the set of listeners, which receive each event in the order in which they are added.
   */
  public static Multibinder<GossipMetrics> listeners(Binder binder) {
    return Multibinder.newSetBinder(binder, GossipMetrics.class).permitDuplicates();
  }

  @Override
  protected void configure() {
    listeners(binder());
    bind(Compressor.class).toInstance(new Deflate());
    OptionalBinder.newOptionalBinder(binder(), EventSink.class);
    OptionalBinder.newOptionalBinder(binder(), LoopPorts.class);
  }

  /** The transport comes first, so that bad TLS files are reported without waiting for an HSM. */
  @Provides
  @Singleton
  MainPorts mainPorts(Comm comm, MessageCryptoService crypto) {
    return new MainPorts(comm, crypto);
  }

  @Provides
  @Singleton
  NodePorts ports(
      MainPorts main,
      MessageCodec codec,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      TlsTrust tls,
      Set<GossipMetrics> listeners,
      Optional<EventSink> sink) {
    GossipMetrics metrics =
        sink.map(EventSink::metrics).orElseGet(() -> GossipMetrics.all(List.copyOf(listeners)));
    return new NodePorts(main.comm(), codec, main.crypto(), advisor, channels, tls, metrics);
  }

  @Provides
  Starter starter(
      NodePorts ports, SelfDescription self, Compressor compressor, Optional<LoopPorts> loop) {
    return (settings, runtime, maker) -> {
      NodeMaker nodes = maker instanceof BuiltInMaker own ? own.with(compressor) : maker;
      LoopPorts loopPorts = loop.orElseGet(() -> LoopPorts.defaults(runtime));
      return RunningNode.start(settings, self, ports, runtime, nodes, loopPorts);
    };
  }
}
