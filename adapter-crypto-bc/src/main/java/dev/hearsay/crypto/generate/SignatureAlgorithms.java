// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.domain.InternalApi;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The identity key algorithms that plugins add to Fabric's algorithms. */
@InternalApi
public interface SignatureAlgorithms {
  /** Returns the algorithms that plugins add. */
  List<SignatureAlgorithm> ofPlugins();

  /**
   * Detects which algorithm, other than Fabric's standard ones, the nodes of a network need. Use
   * this in commands that are given keys without a configuration that names the keys' algorithm.
   *
   * @param authorities the root certificates of a network
   * @return the algorithm, or empty if none is needed or no plugin provides it
   */
  default Optional<SignatureAlgorithm> neededFor(Collection<Certificate> authorities) {
    SignatureProvider ofFabric = SignatureProvider.select(ProviderPreference.AUTO);
    return authorities.stream()
        .filter(authority -> !ofFabric.supports(authority.publicKey()))
        .findFirst()
        .flatMap(authority ->
            ofPlugins().stream()
                .filter(algorithm -> hasSigned(ofFabric.with(algorithm), authority))
                .findFirst());
  }

  /**
   * Returns whether the provider can verify a CA's self-signature. Checking the key type is not
   * enough, because algorithms with the same keys can differ in their parameters.
   */
  private static boolean hasSigned(SignatureProvider provider, Certificate authority) {
    return provider.supports(authority.publicKey())
        && new CertificateSignatureVerifier(provider).isSelfSigned(authority);
  }

  /** Returns a provider for Fabric's algorithms and the {@code needed} algorithm, if present. */
  static SignatureProvider provider(Optional<SignatureAlgorithm> needed) {
    SignatureProvider ofFabric = SignatureProvider.select(ProviderPreference.AUTO);
    return needed.map(ofFabric::with).orElse(ofFabric);
  }
}
