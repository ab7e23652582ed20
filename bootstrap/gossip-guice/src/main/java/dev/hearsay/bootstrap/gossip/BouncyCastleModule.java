// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import com.google.inject.Provides;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;

/** Binds the crypto ports to Bouncy Castle. */
@InternalApi
public final class BouncyCastleModule extends AbstractModule {
  private final Provider<BcCrypto> crypto;

  /** Creates the module for one node. The provider is called at most once per injector. */
  public BouncyCastleModule(Provider<BcCrypto> crypto) {
    this.crypto = crypto;
  }

  @Override
  protected void configure() {
    // Not a Guice singleton, which Stage.PRODUCTION would create even if its ports are overridden.
    bind(BcCrypto.class).toProvider(Suppliers.memoize(crypto::get)::get);
  }

  @Provides
  MessageCryptoService service(BcCrypto adapter) {
    return adapter.service();
  }

  @Provides
  SecurityAdvisor advisor(BcCrypto adapter) {
    return adapter.advisor();
  }

  @Provides
  ChannelConfigurations channels(BcCrypto adapter) {
    return adapter.channels();
  }
}
