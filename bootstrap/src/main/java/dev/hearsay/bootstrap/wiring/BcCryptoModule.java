// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.common.base.Suppliers;
import com.google.inject.AbstractModule;
import com.google.inject.Provider;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import java.util.function.Supplier;

/**
 * Binds the crypto ports to the Bouncy Castle implementation of Fabric's membership service
 * providers.
 */
public final class BcCryptoModule extends AbstractModule {
  private final Supplier<BcCrypto> crypto;

  /**
   * Creates the module for one node. The supplier is called once, and provides the node's identity
   * and trusted CAs.
   */
  public BcCryptoModule(Supplier<BcCrypto> crypto) {
    this.crypto = crypto;
  }

  @Override
  protected void configure() {
    // Not a Guice singleton, which Stage.PRODUCTION would create even if its ports are overridden.
    bind(BcCrypto.class).toProvider(Suppliers.memoize(crypto::get)::get);
    Provider<BcCrypto> adapter = getProvider(BcCrypto.class);
    bind(MessageCryptoService.class).toProvider(() -> adapter.get().service());
    bind(SecurityAdvisor.class).toProvider(() -> adapter.get().advisor());
    bind(ChannelConfigurations.class).toProvider(() -> adapter.get().channels());
  }
}
