// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.wire.der.Der;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * An algorithm that a node can use.
 *
 * @param form the form that its signatures must have
 * @param library a library that has passed the test for this algorithm
 */
record SupportedAlgorithm(SignatureAlgorithm algorithm, SignatureForm form, CryptoLibrary library) {

  private static final int MAX_RSA_MODULUS_BITS = 8192;
  private static final int MAX_RSA_EXPONENT_BITS = 64;

  /** Creates a verification key for this algorithm, or returns empty if the key is malformed. */
  Optional<VerificationKey> key(SubjectPublicKeyInfo info) {
    try {
      if (info.getAlgorithm().getAlgorithm().on(PKCSObjectIdentifiers.pkcs_1)) {
        requireAffordableRsa(info);
      }
      return Optional.of(
          new VerificationKey(this, library.publicKey(algorithm, info.getEncoded())));
    } catch (GeneralSecurityException | IOException | RuntimeException malformed) {
      // The libraries throw a variety of exceptions for malformed keys.
      return Optional.empty();
    }
  }

  /**
   * Rejects RSA keys that are too expensive to load. Any client can send a key, and Bouncy Castle
   * tests each RSA modulus for primality, which takes cubic time.
   */
  private static void requireAffordableRsa(SubjectPublicKeyInfo info) throws InvalidKeyException {
    List<Integer> bits =
        Der.children(info.getPublicKeyData().getOctets(), Der.SEQUENCE).stream()
            .map(number ->
                Der.positiveInteger(number).map(BigInteger::bitLength).orElse(Integer.MAX_VALUE))
            .toList();
    if (bits.size() != 2
        || bits.get(0) > MAX_RSA_MODULUS_BITS
        || bits.get(1) > MAX_RSA_EXPONENT_BITS) {
      throw new InvalidKeyException("the RSA key is malformed or too large");
    }
  }
}
