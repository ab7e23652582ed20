// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;

/** Binds the three crypto ports to the parts of the bound {@link CryptoAdapter}. */
@InternalApi
public final class CryptoPortsModule extends AbstractModule {
  @Provides
  @LazySingleton
  @ForNode
  CryptoAdapter adapter(CryptoAdapter bound) {
    return bound;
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
