// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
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

  @Provides
  @Singleton
  BcCrypto crypto() {
    return crypto.get();
  }

  @Provides
  @Singleton
  MessageCryptoService service(BcCrypto crypto) {
    return crypto.service();
  }

  @Provides
  @Singleton
  SecurityAdvisor advisor(BcCrypto crypto) {
    return crypto.advisor();
  }

  @Provides
  @Singleton
  ChannelConfigurations channels(BcCrypto crypto) {
    return crypto.channels();
  }
}
