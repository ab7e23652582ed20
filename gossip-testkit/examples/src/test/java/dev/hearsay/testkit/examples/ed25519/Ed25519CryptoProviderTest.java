// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.contracts.CryptoContract;
import dev.hearsay.testkit.contracts.CryptoFeature;
import java.util.Set;

class Ed25519CryptoProviderTest extends CryptoContract {
  @Override
  protected CryptoProvider provider() {
    return new Ed25519CryptoProvider();
  }

  @Override
  protected Set<CryptoFeature> unsupportedFeatures() {
    return Set.of(CryptoFeature.values());
  }
}
