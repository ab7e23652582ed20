// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.lab;

import com.google.inject.Module;
import dev.hearsay.bootstrap.wiring.BcCryptoModule;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.crypto.CryptoSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.testkit.lab.network.NodeSlot;
import java.time.Instant;

/** A source of Fabric-compatible crypto adapters that use P-256 keys. */
public final class BcCryptoSource implements CryptoSource {
  private final SignatureProvider provider = SignatureProvider.select(ProviderPreference.AUTO);

  @Override
  public SignatureAlgorithm keys() {
    return KeyAlgorithm.P256.algorithm();
  }

  @Override
  public Module moduleFor(NodeSlot slot) {
    CryptoSettings settings = CryptoSettings.of(slot.member().mspFolder(), slot.org().mspId());
    return new BcCryptoModule(() -> BcCrypto.open(settings, provider, Instant.now()));
  }
}
