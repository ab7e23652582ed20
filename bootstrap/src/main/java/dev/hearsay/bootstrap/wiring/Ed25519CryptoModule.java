// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.testkit.examples.ed25519.Ed25519Crypto;
import dev.hearsay.testkit.examples.ed25519.Ed25519Settings;
import java.time.InstantSource;

/** Binds the crypto ports to Ed25519 identities, which the JDK verifies. */
public final class Ed25519CryptoModule extends AbstractModule {
  private final Ed25519Settings settings;
  private final InstantSource clock;

  /**
   * Creates the module for one node's identity and trusted CAs.
   *
   * @param clock the clock used to check whether the node's certificate has expired
   */
  public Ed25519CryptoModule(Ed25519Settings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
  }

  @Provides
  @Singleton
  Ed25519Crypto crypto() {
    return Ed25519Crypto.open(settings, clock.instant());
  }

  @Override
  protected void configure() {
    bind(MessageCryptoService.class).to(Ed25519Crypto.class);
    bind(SecurityAdvisor.class).to(Ed25519Crypto.class);
    bind(ChannelConfigurations.class).to(Ed25519Crypto.class);
  }
}
