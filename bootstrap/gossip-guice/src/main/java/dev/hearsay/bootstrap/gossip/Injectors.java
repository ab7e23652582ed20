// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.CreationException;
import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.Provider;
import com.google.inject.ProvisionException;
import com.google.inject.spi.Message;
import com.google.inject.util.Modules;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.InternalApi;
import java.util.Collection;

/** Gets objects from Guice, and throws an adapter's own exception instead of Guice's wrapper. */
@InternalApi
public final class Injectors {
  private Injectors() {}

  /** Starts a node in an injector of its own. */
  static GossipService start(Module node, Module... overrides) {
    Module all = Modules.override(node).with(overrides);
    try {
      return provide(Guice.createInjector(all).getProvider(GossipService.class));
    } catch (CreationException e) {
      throw firstCause(e, e.getErrorMessages());
    }
  }

  /** Creates an object. */
  public static <T> T provide(Provider<T> object) {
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
}
