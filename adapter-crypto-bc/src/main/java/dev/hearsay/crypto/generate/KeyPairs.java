// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Provider;
import java.security.SecureRandom;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** A utility for generating and encoding key pairs. Thread-safe. */
@InternalApi
public final class KeyPairs {

  private final Provider provider;
  private final SecureRandom random;

  /**
   * Creates a generator that uses {@code provider} and takes its randomness from {@code random}.
   */
  public KeyPairs(Provider provider, SecureRandom random) {
    this.provider = provider;
    this.random = random;
  }

  /** Generates a key pair. */
  public KeyPair generate(KeyAlgorithm algorithm) {
    return generate(algorithm.algorithm());
  }

  /** Generates a key pair for any algorithm that the provider supports. */
  public KeyPair generate(SignatureAlgorithm algorithm) {
    try {
      return algorithm.newKeys(provider, random);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          provider.getName() + " cannot generate " + algorithm + " keys", e);
    }
  }

  /** Returns the public key in the form used in certificates. */
  public static SubjectPublicKeyInfo publicKey(KeyPair keys) {
    return SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
  }

  /** Returns the private key as PEM-encoded PKCS #8, without the optional public key. */
  public static Bytes privatePem(KeyPair keys) {
    try {
      PrivateKeyInfo full = PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded());
      PrivateKeyInfo privateOnly =
          new PrivateKeyInfo(full.getPrivateKeyAlgorithm(), full.getPrivateKey().getOctets());
      return PemBlock.encode("PRIVATE KEY", privateOnly.getEncoded());
    } catch (IOException e) {
      throw new UncheckedIOException("the new key cannot be encoded", e);
    }
  }
}
