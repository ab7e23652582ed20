// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.plugin;

import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.domain.provider.CryptoProvider;
import java.util.Collection;
import java.util.Iterator;
import java.util.Optional;

/** The algorithms of identity keys, by name: those of Fabric, and those of {@link Plugins}. */
public final class SignatureAlgorithms implements Iterable<String> {

  private static AdapterChoice<SignatureAlgorithmProvider, SignatureAlgorithm> choice() {
    AdapterChoice<SignatureAlgorithmProvider, SignatureAlgorithm> choice =
        AdapterChoice.of(SignatureAlgorithmProvider.class, SignatureAlgorithmProvider::algorithm);
    for (KeyAlgorithm ofFabric : KeyAlgorithm.values()) {
      choice = choice.or(ofFabric.option(), ofFabric::algorithm);
    }
    return choice;
  }

  /** All names, for the help of an option. */
  @Override
  public Iterator<String> iterator() {
    return choice().names().iterator();
  }

  /**
   * Finds an algorithm.
   *
   * @param option the option with the name, for error messages
   * @throws dev.hearsay.application.base.SetupException if there is none with this name
   */
  public static SignatureAlgorithm named(String option, String name) {
    return choice().find(option, name).create();
  }

  /** The algorithm of the keys that a crypto plugin expects. */
  public static SignatureAlgorithm of(CryptoProvider crypto) {
    return crypto instanceof SignatureAlgorithmProvider provider
        ? provider.algorithm()
        : KeyAlgorithm.parse(crypto.name(), crypto.keyAlgorithm()).algorithm();
  }

  /**
   * The algorithm that nodes need beside those of Fabric: for commands that get keys, but no
   * configuration that names their algorithm.
   *
   * @param authorities the root certificates of a network
   * @return empty if they need none, or nobody has it
   */
  public static Optional<SignatureAlgorithm> neededFor(Collection<Certificate> authorities) {
    SignatureProvider ofFabric = SignatureProvider.select(ProviderPreference.AUTO);
    return authorities.stream()
        .filter(authority -> !ofFabric.supports(authority.publicKey()))
        .findFirst()
        .flatMap(authority ->
            Plugins.installed().all(SignatureAlgorithmProvider.class).stream()
                .map(SignatureAlgorithmProvider::algorithm)
                .filter(algorithm -> hasSigned(ofFabric.with(algorithm), authority))
                .findFirst());
  }

  /** Algorithms with the same keys can differ in their parameters. */
  private static boolean hasSigned(SignatureProvider provider, Certificate authority) {
    return provider.supports(authority.publicKey())
        && new CertificateSignatureVerifier(provider).isSelfSigned(authority);
  }

  /** Creates keys of Fabric's algorithms, and of this one if there is any. */
  public static SignatureProvider provider(Optional<SignatureAlgorithm> needed) {
    SignatureProvider ofFabric = SignatureProvider.select(ProviderPreference.AUTO);
    return needed.map(ofFabric::with).orElse(ofFabric);
  }
}
