// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.domain.InternalApi;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.jspecify.annotations.Nullable;

/**
 * A signature algorithm that Fabric supports for identities, defined by a key type and a hash
 * function.
 *
 * <p>This enum can grow in any release, so a {@code switch} over it needs a {@code default} branch.
 */
public enum Scheme {
  /** ECDSA on P-224 with SHA-256. */
  P224_SHA2(Curve.P224, HashFamily.SHA2),
  /** ECDSA on P-256 with SHA-256, Fabric's default. */
  P256_SHA2(Curve.P256, HashFamily.SHA2),
  /** ECDSA on P-384 with SHA-256. */
  P384_SHA2(Curve.P384, HashFamily.SHA2),
  /** ECDSA on P-521 with SHA-256. */
  P521_SHA2(Curve.P521, HashFamily.SHA2),
  /** ECDSA on P-224 with SHA3-256. */
  P224_SHA3(Curve.P224, HashFamily.SHA3),
  /** ECDSA on P-256 with SHA3-256. */
  P256_SHA3(Curve.P256, HashFamily.SHA3),
  /** ECDSA on P-384 with SHA3-256. */
  P384_SHA3(Curve.P384, HashFamily.SHA3),
  /** ECDSA on P-521 with SHA3-256. */
  P521_SHA3(Curve.P521, HashFamily.SHA3),
  /** Ed25519, applied directly to the message without prehashing. */
  ED25519;

  private static final Map<Scheme, SignatureAlgorithm> ALGORITHMS =
      Arrays.stream(values()).collect(Collectors.toMap(scheme -> scheme, Scheme::describe));

  private final @Nullable Curve curve;
  private final HashFamily family;

  Scheme(Curve curve, HashFamily family) {
    this.curve = curve;
    this.family = family;
  }

  /** Creates the Ed25519 scheme, which has a built-in hash function. */
  Scheme() {
    this.curve = null;
    this.family = HashFamily.SHA2;
  }

  private SignatureAlgorithm describe() {
    SignatureAlgorithm.Builder description = SignatureAlgorithm.named(name());
    return curve == null
        ? description.keys("Ed25519").signature("Ed25519").build()
        : description.curve(curve.standardName()).signature(family.ecdsaAlgorithm()).lowS().build();
  }

  /** Returns the scheme for an algorithm, or empty if Fabric does not support the algorithm. */
  public static Optional<Scheme> of(SignatureAlgorithm algorithm) {
    return Arrays.stream(values())
        .filter(scheme -> scheme.algorithm().equals(algorithm))
        .findFirst();
  }

  /** Returns the scheme for a public key, or empty if Fabric does not support the key. */
  @InternalApi
  public static Optional<Scheme> of(SubjectPublicKeyInfo key, HashFamily family) {
    return key.getAlgorithm().getAlgorithm().equals(EdECObjectIdentifiers.id_Ed25519)
        ? Optional.of(ED25519)
        : Curve.of(key).map(curve -> ecdsa(curve, family));
  }

  static Scheme ecdsa(Curve curve, HashFamily family) {
    return valueOf(curve.name() + "_" + family.name());
  }

  /** Returns the description of this scheme in terms of Java algorithm names. */
  public SignatureAlgorithm algorithm() {
    return Objects.requireNonNull(ALGORITHMS.get(this));
  }

  /** Returns the form that signatures of this scheme must have. */
  SignatureForm form() {
    return curve == null ? SignatureForm.ED25519 : new SignatureForm.LowS(curve.order());
  }
}
