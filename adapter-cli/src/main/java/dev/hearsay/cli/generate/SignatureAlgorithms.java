// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.generate;

import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The algorithms of identity keys that commands can use: Fabric's, and those of plugins. Iterating
 * yields their names, for the help of an option.
 */
public interface SignatureAlgorithms extends Iterable<String> {

  /**
   * Finds an algorithm.
   *
   * @param option the option with the name, for error messages
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  SignatureAlgorithm named(String option, String name);

  /** The algorithms that plugins add. */
  List<SignatureAlgorithm> ofPlugins();

  /**
   * The algorithm that nodes need beside those of Fabric: for commands that get keys, but no
   * configuration that names their algorithm.
   *
   * @param authorities the root certificates of a network
   * @return empty if they need none, or nobody has it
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

  /** Algorithms with the same keys can differ in their parameters. */
  private static boolean hasSigned(SignatureProvider provider, Certificate authority) {
    return provider.supports(authority.publicKey())
        && new CertificateSignatureVerifier(provider).isSelfSigned(authority);
  }

  /** Creates keys of Fabric's algorithms, and of this one if there is any. */
  static SignatureProvider provider(Optional<SignatureAlgorithm> needed) {
    SignatureProvider ofFabric = SignatureProvider.select(ProviderPreference.AUTO);
    return needed.map(ofFabric::with).orElse(ofFabric);
  }
}
