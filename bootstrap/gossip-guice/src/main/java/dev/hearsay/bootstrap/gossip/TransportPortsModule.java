// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Binder;
import com.google.inject.Key;
import com.google.inject.Module;
import com.google.inject.Provides;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;

/**
 * Binds the two transport ports to the parts of the bound {@link TransportAdapter}. Applications
 * also install this module through other modules, in any injector. It therefore needs no {@link
 * LifecycleModule}, and is a record, because Guice installs equal modules only once.
 */
@InternalApi
public record TransportPortsModule() implements Module {
  @Override
  public void configure(Binder binder) {
    binder
        .bind(Key.get(TransportAdapter.class, ForNode.class))
        .to(TransportAdapter.class)
        .in(LifecycleModule.LAZY_SINGLETON);
  }

  @Provides
  Comm comm(@ForNode TransportAdapter adapter) {
    return adapter.comm();
  }

  @Provides
  TlsTrust trust(@ForNode TransportAdapter adapter) {
    return adapter.trust();
  }
}
