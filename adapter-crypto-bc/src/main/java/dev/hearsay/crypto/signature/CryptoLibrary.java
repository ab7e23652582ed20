// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import dev.hearsay.domain.id.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.function.Supplier;

/**
 * A library that creates and verifies signatures. Its provider is created on first use and is
 * called directly instead of being registered with the JVM. Thread-safe.
 *
 * @param name the name to use in logs
 * @param signatures the provider for signatures and ECDSA keys
 * @param edwards the provider for Ed25519 keys, and for Ed25519 signatures of large messages. Not
 *     every library can parse these keys, but every library accepts keys that another one has
 *     parsed
 */
record CryptoLibrary(String name, Supplier<Provider> signatures, Supplier<Provider> edwards) {

  private static final String EDDSA = "Ed25519";

  /** Ed25519 needs the whole message at once, and Corretto buffers at most this many bytes. */
  private static final int MAX_BUFFERED_BYTES = 1 << 20;

  PublicKey publicKey(SignatureAlgorithm algorithm, byte[] subjectPublicKeyInfo)
      throws GeneralSecurityException {
    return keyFactory(algorithm).generatePublic(new X509EncodedKeySpec(subjectPublicKeyInfo));
  }

  PrivateKey privateKey(SignatureAlgorithm algorithm, byte[] pkcs8)
      throws GeneralSecurityException {
    return keyFactory(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
  }

  private KeyFactory keyFactory(SignatureAlgorithm algorithm) throws GeneralSecurityException {
    Supplier<Provider> provider = algorithm.keyType().equals(EDDSA) ? edwards : signatures;
    return algorithm.newKeyFactory(provider.get());
  }

  Bytes sign(SignatureAlgorithm algorithm, PrivateKey key, Bytes message)
      throws GeneralSecurityException {
    Signature signature = newSignature(algorithm, message);
    signature.initSign(key);
    update(signature, message);
    return Bytes.wrap(signature.sign());
  }

  /** Returns whether the signature is valid. A malformed signature is treated as invalid. */
  boolean verify(SignatureAlgorithm algorithm, PublicKey key, Bytes signature, Bytes message)
      throws GeneralSecurityException {
    Signature verifier = newSignature(algorithm, message);
    verifier.initVerify(key);
    update(verifier, message);
    try {
      return verifier.verify(signature.toArray());
    } catch (SignatureException malformed) {
      return false;
    }
  }

  private Signature newSignature(SignatureAlgorithm algorithm, Bytes message)
      throws GeneralSecurityException {
    boolean isTooLarge = algorithm.keyType().equals(EDDSA) && message.length() > MAX_BUFFERED_BYTES;
    return algorithm.newSignature(isTooLarge ? edwards.get() : signatures.get());
  }

  private static void update(Signature signature, Bytes message) throws SignatureException {
    // A library would copy the read-only buffer that Bytes.asByteBuffer returns.
    ByteBuffer view = message.read(ByteBuffer::wrap);
    signature.update(view);
  }
}
