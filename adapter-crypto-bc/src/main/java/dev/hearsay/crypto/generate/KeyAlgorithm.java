// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.signature.HashFamily;
import dev.hearsay.crypto.signature.Scheme;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The algorithm for identity keys. TLS keys always use P-256.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum KeyAlgorithm {
  /** ECDSA on P-256, the default in Fabric's tools. */
  P256(Scheme.P256_SHA2),
  /** ECDSA on P-384. */
  P384(Scheme.P384_SHA2),
  /** Ed25519, which requires channel capability V3_0. */
  ED25519(Scheme.ED25519);

  /**
   * ECDSA on P-384 with SHA-384, a hash that is as long as the key. Unlike members, CAs may choose
   * their hash function.
   */
  private static final SignatureAlgorithm P384_AUTHORITY =
      SignatureAlgorithm.named("p384").curve("secp384r1").signature("SHA384withECDSA").build();

  private final Scheme scheme;

  KeyAlgorithm(Scheme scheme) {
    this.scheme = scheme;
  }

  /**
   * Parses the value of a command-line option.
   *
   * @param option the name of the option, used in the error message
   * @throws CryptoConfigurationException if the value is not {@code p256}, {@code p384} or {@code
   *     ed25519}
   */
  public static KeyAlgorithm parse(String option, String value) {
    return Arrays.stream(values())
        .filter(algorithm -> algorithm.option().equals(value))
        .findFirst()
        .orElseThrow(() ->
            new CryptoConfigurationException(
                option, "'" + value + "' is not a key algorithm", "use p256, p384 or ed25519"));
  }

  /** Returns the algorithm of a certificate's key, or empty if it is none of these algorithms. */
  static Optional<KeyAlgorithm> of(Certificate certificate) {
    return Scheme.of(certificate.publicKey(), HashFamily.SHA2)
        .flatMap(found -> Arrays.stream(values()).filter(each -> each.scheme == found).findFirst());
  }

  /** Returns the command-line option value that selects this algorithm. */
  public String option() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the algorithm that members use to sign. */
  public SignatureAlgorithm algorithm() {
    return scheme.algorithm();
  }

  /** Returns the signature scheme of members that have this type of key. */
  Scheme scheme() {
    return scheme;
  }

  /** Returns the algorithm that a CA uses to sign certificates. */
  SignatureAlgorithm caAlgorithm() {
    return this == P384 ? P384_AUTHORITY : algorithm();
  }
}
