// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.wire.HashFunction;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The private key of an identity, used to create signatures. Immutable and thread-safe. */
public final class SigningKey {

  private static final Bytes TEST_MESSAGE = Bytes.utf8("test");

  private final VerificationKey publicKey;
  private final HashFunction hash;
  private final Signer signer;

  /** Whether the key is outside this process, where it can be replaced without notice. */
  private final boolean isExternal;

  /** Like {@link SigningFunction}, but without copying the message. */
  private interface Signer {
    Bytes sign(Bytes message) throws Exception;
  }

  SigningKey(VerificationKey publicKey, PrivateKey key, HashFunction hash, CryptoLibrary library) {
    this(publicKey, hash, message -> library.sign(publicKey.algorithm(), key, message), false);
  }

  private SigningKey(
      VerificationKey publicKey, HashFunction hash, Signer signer, boolean isExternal) {
    this.publicKey = publicKey;
    this.hash = hash;
    this.signer = signer;
    this.isExternal = isExternal;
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
    return ifMatching(
        publicKey, hash, message -> library.sign(publicKey.algorithm(), key, message));
  }

  /** Wraps a signing function, with the same results as for a key of another library. */
  static Optional<SigningKey> external(
      VerificationKey publicKey, SigningFunction function, HashFunction hash) {
    return ifMatching(
        publicKey, hash, message -> Bytes.wrap(function.sign(message.toArray()).clone()));
  }

  private static Optional<SigningKey> ifMatching(
      VerificationKey publicKey, HashFunction hash, Signer signer) {
    SigningKey external = new SigningKey(publicKey, hash, signer, true);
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
   * @throws SigningException if the key is currently unusable, or is an external key that no longer
   *     matches the public key
   */
  public Bytes sign(Bytes message) {
    Bytes signature = signUnverified(message);
    if (isExternal && !publicKey.verify(signature, message)) {
      throw failed(
          new KeyException(
              "the signature does not match this node's certificate; if the key was rotated, use"
                  + " its previous version or renew the certificate"));
    }
    return signature;
  }

  private Bytes signUnverified(Bytes message) {
    try {
      return publicKey.canonical(signer.sign(message));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(e);
    } catch (Exception e) {
      // HSM libraries throw a variety of exceptions when the HSM does not respond.
      throw failed(e);
    }
  }

  private static SigningException failed(Exception reason) {
    String detail = Objects.requireNonNullElse(reason.getMessage(), reason.toString());
    return new SigningException("signing failed: " + detail, reason);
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
    return publicKey.verify(signUnverified(TEST_MESSAGE), TEST_MESSAGE);
  }
}
