// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.common.collect.Iterables;
import com.google.common.graph.Traverser;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.spi.Dependency;
import com.google.inject.spi.HasDependencies;
import dev.hearsay.application.service.GossipService;
import java.util.List;

/**
 * Finds out from the bindings whether the node would use a default adapter beside its replacement.
 */
final class ReplacedAdapters {
  private final Injector injector;

  @Inject
  ReplacedAdapters(Injector injector) {
    this.injector = injector;
  }

  /**
   * Refuses a port that injects a default adapter which has been replaced.
   *
   * @param builtIn the class of the default adapter
   * @param adapter the type whose binding selects the adapter
   * @param ports the ports of the adapter
   */
  void refuseMix(Class<?> builtIn, Class<?> adapter, List<Class<?>> ports) {
    for (Class<?> port : ports) {
      if (dependsOn(port, builtIn) && !dependsOn(adapter, builtIn)) {
        throw new IllegalStateException(
            "the binding of %1$s injects %2$s, but %3$s is bound to another adapter; to wrap that adapter, call wrap(%1$s.class, wrapper) on the module"
                .formatted(port.getSimpleName(), builtIn.getSimpleName(), adapter.getSimpleName()));
      }
    }
  }

  /** Returns whether the binding of {@code type} injects {@code other}, directly or indirectly. */
  boolean dependsOn(Class<?> type, Class<?> other) {
    Iterable<Key<?>> reached =
        Traverser.<Key<?>>forGraph(this::dependenciesOf).breadthFirst(Key.get(type));
    return Iterables.contains(reached, Key.get(other));
  }

  /** Stops at the node, because an adapter that calls the node depends on all ports through it. */
  private List<Key<?>> dependenciesOf(Key<?> key) {
    return !key.equals(Key.get(GossipService.class))
            && injector.getExistingBinding(key) instanceof HasDependencies binding
        ? binding.getDependencies().stream().<Key<?>>map(Dependency::getKey).toList()
        : List.of();
  }
}
