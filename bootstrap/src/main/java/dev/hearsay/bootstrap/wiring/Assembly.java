// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.CreationException;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.ProvisionException;
import com.google.inject.Stage;
import com.google.inject.spi.Message;
import com.google.inject.util.Modules;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Creates a node and its adapters from Guice modules. All objects are created at once; there are no
 * implicit bindings and no proxies for circular dependencies.
 */
public final class Assembly {
  private Assembly() {}

  /**
   * Creates a node without starting it.
   *
   * @param modules a {@link NodeModule} and one for each adapter
   * @throws RuntimeException the exception of the first adapter that could not be created
   * @throws CreationException if a binding is missing or duplicate, which is a bug
   */
  public static AssembledNode assemble(List<? extends Module> modules) {
    return injector(Modules.combine(modules)).getInstance(AssembledNode.class);
  }

  /**
   * Creates all objects of a module without starting any. For a {@link HearsayModule}, ask the
   * injector for {@link dev.hearsay.application.startup.NodeStartup}.
   *
   * @throws RuntimeException the exception of the first adapter that could not be created
   * @throws CreationException if a binding is missing or duplicate, which is a bug
   */
  public static Injector injector(Module node) {
    try {
      return Guice.createInjector(Stage.PRODUCTION, node, new Strict());
    } catch (CreationException e) {
      throw firstCause(e.getErrorMessages()).orElse(e);
    }
  }

  /** Creates an adapter that is not a singleton, and throws its own exception if that fails. */
  static <T> T provide(Provider<T> adapter) {
    try {
      return adapter.get();
    } catch (ProvisionException e) {
      throw firstCause(e.getErrorMessages()).orElse(e);
    }
  }

  private static Optional<RuntimeException> firstCause(Collection<Message> errors) {
    return errors.stream()
        .map(Message::getCause)
        .filter(RuntimeException.class::isInstance)
        .map(RuntimeException.class::cast)
        .findFirst();
  }

  private static final class Strict extends AbstractModule {
    @Override
    protected void configure() {
      binder().requireExplicitBindings();
      binder().requireExactBindingAnnotations();
      binder().requireAtInjectOnConstructors();
      binder().disableCircularProxies();
    }
  }
}
