// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.Binder;
import com.google.inject.CreationException;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Stage;
import dev.hearsay.bootstrap.gossip.Injectors;
import dev.hearsay.peer.startup.NodeStartup;

/**
 * Creates a node and its adapters from Guice modules. Implicit bindings are disabled, and so are
 * proxies for circular dependencies.
 */
public final class Assembly {
  private Assembly() {}

  /**
   * Creates a node from a {@link HearsayModule} but does not start the node. Get the {@link
   * NodeStartup} from the returned injector. An adapter is not created if all its ports are
   * overridden.
   *
   * @throws RuntimeException the exception thrown by the first adapter that could not be created
   * @throws CreationException if a binding is missing or duplicated, which is a bug
   */
  public static Injector injector(Module node) {
    // In its DEVELOPMENT stage, Guice creates singletons on demand and stops at the first one that
    // fails.
    Injector injector = Guice.createInjector(Stage.DEVELOPMENT, node, Assembly::strict);
    var _ = Injectors.provide(injector.getProvider(NodeStartup.class));
    return injector;
  }

  private static void strict(Binder binder) {
    binder.requireExplicitBindings();
    binder.requireExactBindingAnnotations();
    binder.requireAtInjectOnConstructors();
    binder.disableCircularProxies();
  }
}
