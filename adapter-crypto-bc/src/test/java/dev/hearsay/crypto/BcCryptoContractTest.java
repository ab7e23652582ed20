// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.contracts.CryptoContract;

/**
 * Runs the contract with Fabric's default algorithm. This is the test that {@code .ci/mutate} uses.
 */
final class BcCryptoContractTest extends CryptoContract {

  private static final SignatureProvider FASTEST =
      SignatureProvider.select(ProviderPreference.AUTO);

  record BuiltIn(String keyAlgorithm) implements CryptoProvider {
    @Override
    public String name() {
      return "bc";
    }

    @Override
    public CryptoAdapter create(ConfiguredNode node) {
      CryptoSettings settings = CryptoSettings.of(node.mspFolder(), node.org().mspId());
      return BcCrypto.open(settings, node.keystore(), FASTEST, node.clock().instant()).adapter();
    }
  }

  @Override
  protected CryptoProvider provider() {
    return new BuiltIn("p256");
  }
}
