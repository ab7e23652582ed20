// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;

/** Binds the crypto ports to existing adapters. */
public final class CryptoAdapterModule extends AbstractModule {
  private final CryptoAdapter crypto;

  /** Creates the module for one node's crypto adapter. */
  public CryptoAdapterModule(CryptoAdapter crypto) {
    this.crypto = crypto;
  }

  @Override
  protected void configure() {
    bind(MessageCryptoService.class).toInstance(crypto.service());
    bind(SecurityAdvisor.class).toInstance(crypto.advisor());
    bind(ChannelConfigurations.class).toInstance(crypto.channels());
  }
}
