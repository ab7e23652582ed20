// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import static com.google.common.base.Preconditions.checkState;

import com.google.inject.AbstractModule;
import com.google.inject.Inject;
import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.multibindings.OptionalBinder;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.util.Optional;

/** Binds the three crypto ports to the parts of the bound {@link CryptoAdapter}. */
@InternalApi
public final class CryptoPortsModule extends AbstractModule {
  @Override
  protected void configure() {
    // If a required adapter were missing, Guice would ask for an @Inject constructor.
    OptionalBinder.newOptionalBinder(binder(), CryptoAdapter.class);
    requestInjection(this);
  }

  @Inject
  void require(Optional<Provider<CryptoAdapter>> bound) {
    checkState(bound.isPresent(), "no CryptoAdapter is bound; bind one, or use GossipModule");
  }

  @Provides
  @LazySingleton
  @ForNode
  CryptoAdapter adapter(Optional<CryptoAdapter> bound) {
    return bound.orElseThrow();
  }

  @Provides
  MessageCryptoService service(@ForNode CryptoAdapter adapter) {
    return adapter.service();
  }

  @Provides
  SecurityAdvisor advisor(@ForNode CryptoAdapter adapter) {
    return adapter.advisor();
  }

  @Provides
  ChannelConfigurations channels(@ForNode CryptoAdapter adapter) {
    return adapter.channels();
  }
}
