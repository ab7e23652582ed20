// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.Binder;
import com.google.inject.CreationException;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.ProvisionException;
import com.google.inject.Stage;
import com.google.inject.spi.Message;
import dev.hearsay.peer.startup.NodeStartup;
import java.util.Collection;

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
    var _ = provide(injector.getProvider(NodeStartup.class));
    return injector;
  }

  /**
   * Creates an object. On failure, throws the adapter's own exception instead of Guice's wrapper.
   */
  static <T> T provide(Provider<T> object) {
    try {
      return object.get();
    } catch (ProvisionException e) {
      throw firstCause(e, e.getErrorMessages());
    }
  }

  private static RuntimeException firstCause(RuntimeException ofGuice, Collection<Message> errors) {
    for (Message message : errors) {
      if (message.getCause() instanceof RuntimeException cause) {
        return cause;
      }
      if (message.getCause() instanceof Error cause) {
        throw cause;
      }
    }
    return ofGuice;
  }

  private static void strict(Binder binder) {
    binder.requireExplicitBindings();
    binder.requireExactBindingAnnotations();
    binder.requireAtInjectOnConstructors();
    binder.disableCircularProxies();
  }
}
