// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.application.base.Deflate;
import dev.hearsay.application.node.BuiltInMaker;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.Bytes;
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
 * Creates a gossip node from its adapters, as Fabric's {@code gossip.New} does. Other modules must
 * bind {@link Comm}, {@link TlsTrust}, {@link MessageCodec}, {@link MessageCryptoService}, {@link
 * ChannelConfigurations} and {@link SecurityAdvisor}. Those modules may also add listeners to the
 * set of {@link GossipMetrics}. The listeners receive each event in the order in which their
 * modules were installed.
 */
public final class NodeModule extends AbstractModule {
  private final NodePlan plan;
  private final NodeRuntime runtime;

  /** A replacement for the set of listeners as the recipient of the node's events. */
  record EventSink(GossipMetrics metrics) {}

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
    Multibinder.newSetBinder(binder(), GossipMetrics.class);
    bind(Compressor.class).toInstance(new Deflate());
    // HearsayModule binds LoopPorts and EventSink. NodeModule must not bind them, because
    // applications that use it without HearsayModule may have their own bindings for the underlying
    // ports.
    OptionalBinder.newOptionalBinder(binder(), LoopPorts.class);
    OptionalBinder.newOptionalBinder(binder(), EventSink.class);
  }

  @Provides
  @Singleton
  NodePorts ports(
      Comm comm,
      MessageCodec codec,
      MessageCryptoService crypto,
      SecurityAdvisor advisor,
      ChannelConfigurations channels,
      TlsTrust tls,
      Set<GossipMetrics> listeners,
      Optional<EventSink> sink) {
    GossipMetrics metrics =
        sink.map(EventSink::metrics).orElseGet(() -> GossipMetrics.all(List.copyOf(listeners)));
    return new NodePorts(comm, codec, crypto, advisor, channels, tls, metrics);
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
      NodePorts ports, SelfDescription self, Optional<LoopPorts> loop, Compressor compressor) {
    LoopPorts loopPorts = loop.orElseGet(() -> LoopPorts.defaults(runtime));
    return new AssembledNode(
        self,
        ports,
        maker -> {
          NodeMaker nodes = maker instanceof BuiltInMaker own ? own.with(compressor) : maker;
          return RunningNode.start(plan.settings(), self, ports, runtime, nodes, loopPorts);
        });
  }
}
