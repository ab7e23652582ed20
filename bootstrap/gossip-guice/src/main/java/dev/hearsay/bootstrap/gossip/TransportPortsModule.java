// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.Binder;
import com.google.inject.Module;
import com.google.inject.Provides;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TransportAdapter;

/**
 * Binds the two transport ports to the parts of the bound {@link TransportAdapter}. This is a
 * record because both a root and a facade may install it, and Guice installs equal modules only
 * once.
 */
@InternalApi
public record TransportPortsModule() implements Module {
  @Override
  public void configure(Binder binder) {}

  /** Whoever has created the transport, the node closes it, even if the node fails to start. */
  @Provides
  @LazySingleton
  @ForNode
  TransportAdapter adapter(TransportAdapter bound, NodeResources resources) {
    resources.add(bound::comm);
    return bound;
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
