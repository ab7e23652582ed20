// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import static dev.hearsay.testkit.contracts.CryptoFeature.BFT_CONSENTERS;
import static dev.hearsay.testkit.contracts.CryptoFeature.INTERMEDIATE_CAS;
import static dev.hearsay.testkit.contracts.CryptoFeature.MIXED_ALGORITHMS;
import static dev.hearsay.testkit.contracts.CryptoFeature.NAME_CONSTRAINTS;
import static dev.hearsay.testkit.contracts.CryptoFeature.ORGANIZATIONAL_UNITS;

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
    return Set.of(
        INTERMEDIATE_CAS, NAME_CONSTRAINTS, MIXED_ALGORITHMS, ORGANIZATIONAL_UNITS, BFT_CONSENTERS);
  }
}
