// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Scope;
import com.google.inject.Scopes;
import com.google.inject.Singleton;
import dev.hearsay.domain.InternalApi;

/**
 * Binds {@link LazySingleton}, which decides when a part of a node is created, and {@link
 * NodeResources}, which closes it. The other modules in this package need both, so a composition
 * root installs this module.
 */
@InternalApi
public final class LifecycleModule extends AbstractModule {
  /** Guice creates a binding eagerly only if its scope is {@link Scopes#SINGLETON} itself. */
  @SuppressWarnings("UnnecessaryMethodReference")
  private static final Scope LAZY_SINGLETON = Scopes.SINGLETON::scope;

  @Override
  protected void configure() {
    bindScope(LazySingleton.class, LAZY_SINGLETON);
    bind(NodeResources.class).in(Singleton.class);
    bind(ReplacedAdapters.class);
  }
}
