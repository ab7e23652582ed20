// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.gossip;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.provider.CryptoAdapter;
import java.time.Instant;
import java.util.List;

/** Binds {@link CryptoAdapter} to Bouncy Castle. */
@InternalApi
public final class BouncyCastleModule extends AbstractModule {
  @Provides
  @LazySingleton
  BcCrypto bouncyCastle(CryptoSettings settings, ReplacedAdapters replaced) {
    replaced.refuseMix(
        BcCrypto.class,
        CryptoAdapter.class,
        List.of(MessageCryptoService.class, SecurityAdvisor.class, ChannelConfigurations.class));
    SignatureProvider signatures = SignatureProvider.select(ProviderPreference.AUTO);
    return BcCrypto.open(settings, signatures, Instant.now());
  }

  @Provides
  CryptoAdapter adapter(BcCrypto bouncyCastle) {
    return bouncyCastle.adapter();
  }
}
