// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.bootstrap.gossip.BouncyCastleModule;
import dev.hearsay.crypto.BcCrypto;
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
    install(new BouncyCastleModule(crypto::get));
  }
}
