// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkState;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.TransportAdapter;
import dev.hearsay.domain.provider.TransportProvider;
import java.util.Optional;

/** Binds {@link TransportAdapter} to the transport of a provider. */
final class TransportProviderModule extends AbstractModule {
  private final TransportProvider provider;

  TransportProviderModule(TransportProvider provider) {
    this.provider = provider;
  }

  @Override
  protected void configure() {
    OptionalBinder.newOptionalBinder(binder(), ConfiguredNode.class);
  }

  @Provides
  @LazySingleton
  TransportAdapter adapter(Optional<ConfiguredNode> node, NodeResources resources) {
    checkState(
        node.isPresent(),
        "the TLS files are missing: call tls(certificate, key, authorities) or withoutTls() on the"
            + " ServiceModule");
    TransportAdapter created = provider.create(node.get());
    // A wrapper around the transport may fail before the node owns either of them.
    var _ = resources.add(created::comm);
    return created;
  }
}
