// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static java.util.Map.entry;

import com.google.inject.Binding;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.spi.Dependency;
import com.google.inject.spi.HasDependencies;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.ListenerGroup;
import dev.hearsay.domain.port.Offload;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SigningService;
import dev.hearsay.domain.port.StrictCryptoService;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.domain.routing.DisseminationStrategy;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the class behind each port, and warns about bindings that the node does not take. The check
 * never stops a node, because a correct wrapper looks just like an incomplete swap.
 */
@InternalApi
public final class WiringCheck {
  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");

  /** The ports that a node never takes from Guice, and what to do instead of binding them. */
  private static final Map<Class<?>, String> NEVER_TAKEN =
      Map.ofEntries(
          entry(StrictCryptoService.class, "bind MessageCryptoService"),
          entry(SigningService.class, "bind MessageCryptoService"),
          entry(CryptoProvider.class, "bind the CryptoAdapter that it creates"),
          entry(TransportProvider.class, "bind the TransportAdapter that it creates"),
          entry(Scheduler.class, "bind LoopPorts.SchedulerFactory"),
          entry(Offload.class, "bind LoopPorts.OffloadFactory"),
          entry(DisseminationStrategy.class, "bind StrategyProvider"),
          entry(ChannelStore.class, "pass it to GossipService.follow"),
          entry(Ledger.class, "bind LedgerStore in a full node"));

  private final Injector injector;

  @Inject
  WiringCheck(Injector injector) {
    this.injector = injector;
  }

  /** Reports the wiring of a node that is about to start. */
  public void report(NodePorts ports, LoopPorts loop) {
    // The CLI selects whole adapters, and has a log of its own.
    LOG.atLevel(ports.logger() != null ? Level.DEBUG : Level.INFO)
        .log(
            "wiring: Comm={}, TlsTrust={}, MessageCryptoService={}, SecurityAdvisor={},"
                + " ChannelConfigurations={}, GossipMetrics={}, MessageCodec={}, Compressor={},"
                + " Randomness={}, SchedulerFactory={}, OffloadFactory={}",
            className(ports.comm()),
            className(ports.tls()),
            className(ports.crypto()),
            className(ports.advisor()),
            className(ports.channels()),
            ListenerGroup.membersOf(ports.metrics()).stream().map(WiringCheck::className).toList(),
            className(ports.codec()),
            className(ports.compressor()),
            className(loop.randomness()),
            className(loop.timers()),
            className(loop.offload()));
    warnOfUnusedBindings();
  }

  /**
   * Warns if one of {@link #NEVER_TAKEN} is bound without a qualifier, and no explicit binding
   * depends on it. Just-in-time bindings are ignored, because they depend on the stage and on
   * earlier requests.
   */
  private void warnOfUnusedBindings() {
    Map<Key<?>, Binding<?>> bindings = injector.getBindings();
    Set<Key<?>> used =
        bindings.values().stream()
            .filter(HasDependencies.class::isInstance)
            .flatMap(binding -> ((HasDependencies) binding).getDependencies().stream())
            .map(Dependency::getKey)
            .collect(Collectors.toSet());
    for (Key<?> key : bindings.keySet()) {
      Class<?> type = key.getTypeLiteral().getRawType();
      if (NEVER_TAKEN.containsKey(type) && key.getAnnotationType() == null && !used.contains(key)) {
        LOG.warn(
            "the node does not use the binding of {}; {}, or add a qualifier such as @Named if only"
                + " the application uses the binding",
            type.getSimpleName(),
            NEVER_TAKEN.get(type));
      }
    }
  }

  private static String className(Object adapter) {
    Class<?> type = adapter.getClass();
    return type.isHidden() ? "a lambda in " + type.getNestHost().getName() : type.getName();
  }
}
