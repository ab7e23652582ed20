// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.wire.HashFunction;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The private key of an identity, used to create signatures. Immutable and thread-safe. */
public final class SigningKey {

  private static final Bytes TEST_MESSAGE = Bytes.utf8("test");

  private final VerificationKey publicKey;
  private final PrivateKey key;
  private final HashFunction hash;
  private final CryptoLibrary signer;

  SigningKey(VerificationKey publicKey, PrivateKey key, HashFunction hash, CryptoLibrary signer) {
    this.publicKey = publicKey;
    this.key = key;
    this.hash = hash;
    this.signer = signer;
  }

  /**
   * Wraps a key that only its own library can use.
   *
   * @param provider the key's library, or null to use a registered provider that accepts the key
   * @return the signing key, or empty if it does not match the public key
   * @throws SigningException if the key is currently unusable
   */
  static Optional<SigningKey> external(
      VerificationKey publicKey, PrivateKey key, @Nullable Provider provider, HashFunction hash) {
    Provider signer =
        provider == null ? registeredFor(key, publicKey.algorithm().signature()) : provider;
    CryptoLibrary library = new CryptoLibrary(signer.getName(), () -> signer, () -> signer);
    SigningKey external = new SigningKey(publicKey, key, hash, library);
    return external.isAccepted() ? Optional.of(external) : Optional.empty();
  }

  private static Provider registeredFor(PrivateKey key, String algorithm) {
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      return signature.getProvider();
    } catch (GeneralSecurityException | RuntimeException e) {
      throw failed(e);
    }
  }

  /**
   * Signs {@code message}. ECDSA signatures are DER-encoded and have a low S value.
   *
   * @throws SigningException if the key is currently unusable
   */
  public Bytes sign(Bytes message) {
    try {
      return publicKey.canonical(signer.sign(publicKey.algorithm(), key, message));
    } catch (GeneralSecurityException | RuntimeException e) {
      // HSM libraries throw a variety of exceptions when the HSM does not respond.
      throw failed(e);
    }
  }

  private static SigningException failed(Exception reason) {
    return new SigningException("signing failed: " + reason.getMessage(), reason);
  }

  /** Returns the corresponding public key. */
  public VerificationKey verificationKey() {
    return publicKey;
  }

  /** Returns the hash function for the blocks that this key signs. */
  public HashFunction hash() {
    return hash;
  }

  /**
   * Returns whether the public key accepts a signature made with this key. Returns false if this
   * key cannot sign.
   */
  boolean matchesPublicKey() {
    try {
      return isAccepted();
    } catch (SigningException unusable) {
      return false;
    }
  }

  private boolean isAccepted() {
    return publicKey.verify(sign(TEST_MESSAGE), TEST_MESSAGE);
  }
}
