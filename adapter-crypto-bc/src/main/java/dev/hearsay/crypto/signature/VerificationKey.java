// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.PublicKey;

/** The public key of an identity, used to verify signatures. Immutable and thread-safe. */
public final class VerificationKey {

  private final SupportedAlgorithm supported;
  private final PublicKey key;

  VerificationKey(SupportedAlgorithm supported, PublicKey key) {
    this.supported = supported;
    this.key = key;
  }

  /**
   * Returns whether {@code signature} is a valid signature of {@code message}. As in Fabric, ECDSA
   * signatures must have a low S value and be canonical DER. Otherwise, a third party could change
   * a signature without invalidating it.
   */
  public boolean verify(Bytes signature, Bytes message) {
    return supported.form().isMetBy(signature) && isCorrect(signature, message);
  }

  /**
   * Returns whether {@code signature} is a valid signature of {@code message}, also accepting a
   * high S value. Use this for CA signatures.
   */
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

  /** Returns the signature algorithm. */
  public SignatureAlgorithm algorithm() {
    return supported.algorithm();
  }

  /**
   * Returns the signature scheme.
   *
   * @throws IllegalStateException if Fabric does not support the {@link #algorithm}
   */
  public Scheme scheme() {
    return Scheme.of(algorithm())
        .orElseThrow(() -> new IllegalStateException("Fabric does not support " + algorithm()));
  }

  CryptoLibrary library() {
    return supported.library();
  }

  /** Converts a signature created by the library to its canonical form. */
  Bytes canonical(Bytes raw) throws KeyException {
    return supported
        .form()
        .of(raw)
        .orElseThrow(() ->
            new KeyException("the key created an invalid signature; ECDSA requires ASN.1 DER"));
  }
}
