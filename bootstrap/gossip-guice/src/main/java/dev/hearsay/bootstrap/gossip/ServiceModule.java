// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Binder;
import com.google.inject.Injector;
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
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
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
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.port.TlsTrust;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the bound adapters to the gossip service, which sees only their ports. Other modules must
 * bind {@link SelfDescription}, the codec, and the ports of the transport and crypto adapters. They
 * may also bind {@link GossipMetrics}, {@link Randomness}, {@link OffloadFactory} and {@link
 * SchedulerFactory}, and add {@link #listeners}.
 *
 * <p>The optional ports have no default bindings, so an application's own binding is never a
 * duplicate.
 */
@InternalApi
public final class ServiceModule extends AbstractModule {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** Starts the node whose adapters have been created. */
  @FunctionalInterface
  public interface Starter {
    /** Starts the node, which then owns its transport. */
    RunningNode start(NodeSettings settings, NodeRuntime runtime, NodeMaker maker);
  }

  /** The recipient of the node's events, if that is not simply all of the listeners. */
  public record EventSink(GossipMetrics metrics) {}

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
    Stream.of(
            GossipMetrics.class,
            EventSink.class,
            LoopPorts.class,
            Randomness.class,
            OffloadFactory.class,
            SchedulerFactory.class)
        .forEach(port -> OptionalBinder.newOptionalBinder(binder(), port));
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
      Optional<GossipMetrics> bound,
      Optional<EventSink> sink,
      Injector injector) {
    GossipMetrics metrics =
        sink.map(EventSink::metrics).orElseGet(() -> combine(listeners, bound, injector));
    return new NodePorts(main.comm(), codec, main.crypto(), advisor, channels, tls, metrics);
  }

  /** A binding of the port is one more listener, and no listener receives an event twice. */
  private static GossipMetrics combine(
      Set<GossipMetrics> listeners, Optional<GossipMetrics> bound, Injector injector) {
    List<GossipMetrics> all = new ArrayList<>(listeners);
    if (bound.isPresent()) {
      all = new ArrayList<>(new PortBindings(injector).notReachedBy(bound.get(), listeners));
      if (all.size() < listeners.size()) {
        LOG.info(
            "the GossipMetrics binding wraps other listeners, and must forward events to them");
      }
      all.add(bound.get());
    }
    return GossipMetrics.all(all);
  }

  @Provides
  Starter starter(
      NodePorts ports,
      SelfDescription self,
      Compressor compressor,
      Optional<LoopPorts> loop,
      Optional<OffloadFactory> offload,
      Optional<SchedulerFactory> timers,
      Optional<Randomness> randomness) {
    return (settings, runtime, maker) -> {
      LoopPorts defaults = LoopPorts.defaults(runtime);
      LoopPorts bound =
          new LoopPorts(
              offload.orElse(defaults.offload()),
              timers.orElse(defaults.timers()),
              randomness.orElse(defaults.randomness()));
      NodeMaker nodes = maker instanceof BuiltInMaker own ? own.with(compressor) : maker;
      return RunningNode.start(settings, self, ports, runtime, nodes, loop.orElse(bound));
    };
  }
}
