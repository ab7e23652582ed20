// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkState;

import com.google.inject.AbstractModule;
import com.google.inject.Inject;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;
import java.util.Optional;

/** Binds the two transport ports to the parts of the bound {@link TransportAdapter}. */
@InternalApi
public final class TransportPortsModule extends AbstractModule {
  @Override
  protected void configure() {
    // If a required adapter were missing, Guice would ask for an @Inject constructor.
    OptionalBinder.newOptionalBinder(binder(), TransportAdapter.class);
    requestInjection(this);
  }

  @Inject
  void require(Optional<Provider<TransportAdapter>> bound) {
    checkState(bound.isPresent(), "no TransportAdapter is bound; bind one, or use GossipModule");
  }

  @Provides
  @LazySingleton
  @ForNode
  TransportAdapter adapter(Optional<TransportAdapter> bound) {
    return bound.orElseThrow();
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
