// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import java.security.GeneralSecurityException;
import java.security.PublicKey;

/** The public key of an identity, which verifies signatures. Immutable and thread-safe. */
public final class VerificationKey {

  private final SupportedAlgorithm supported;
  private final PublicKey key;

  VerificationKey(SupportedAlgorithm supported, PublicKey key) {
    this.supported = supported;
    this.key = key;
  }

  /**
   * Whether {@code signature} is a valid signature of {@code message}. ECDSA signatures must have
   * low S and be canonical DER, as in Fabric; otherwise others could change them without
   * invalidating them.
   */
  public boolean verify(Bytes signature, Bytes message) {
    return supported.form().isMetBy(signature) && isCorrect(signature, message);
  }

  /** The same for signatures of certificate authorities, which may have a high S. */
  public boolean verifyWithAnyS(Bytes signature, Bytes message) {
    return supported.form().ofAuthorities().isMetBy(signature) && isCorrect(signature, message);
  }

  private boolean isCorrect(Bytes signature, Bytes message) {
    try {
      return signature.length() <= PeerIdentity.MAX_SIGNATURE_BYTES
          && library().verify(algorithm(), key, signature, message);
    } catch (GeneralSecurityException | RuntimeException unusable) {
      // Libraries throw unchecked exceptions for some malformed signatures.
      return false;
    }
  }

  /** The signature algorithm. */
  public SignatureAlgorithm algorithm() {
    return supported.algorithm();
  }

  /**
   * The signature scheme.
   *
   * @throws IllegalStateException if the {@link #algorithm} is none of Fabric's
   */
  public Scheme scheme() {
    return Scheme.of(algorithm())
        .orElseThrow(() -> new IllegalStateException("Fabric does not have " + algorithm()));
  }

  CryptoLibrary library() {
    return supported.library();
  }

  /** The canonical form of a signature that the library created. */
  Bytes canonical(Bytes raw) {
    return supported
        .form()
        .of(raw)
        .orElseThrow(
            () -> new IllegalStateException(library().name() + " created an invalid signature"));
  }
}
