// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto;

import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;

/**
 * A plugin that adds a signature algorithm for member identities. Hearsay can then generate keys
 * for that algorithm and run nodes that use them; everything else works as in Fabric. Members with
 * Fabric's standard key types are still accepted.
 */
@FunctionalInterface
public interface SignatureAlgorithmProvider extends CryptoProvider {

  /** Returns the algorithm. Its name is also used as the name of this crypto provider. */
  SignatureAlgorithm algorithm();

  @Override
  default String name() {
    return algorithm().name();
  }

  @Override
  default String keyAlgorithm() {
    return name();
  }

  @Override
  default CryptoAdapter create(ConfiguredNode node) {
    return BcCrypto.open(
            CryptoSettings.of(node.mspFolder(), node.org().mspId()),
            node.keystore(),
            SignatureProvider.select(ProviderPreference.AUTO).with(algorithm()),
            node.clock().instant())
        .adapter();
  }
}
