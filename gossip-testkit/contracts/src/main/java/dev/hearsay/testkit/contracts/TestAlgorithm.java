// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.provider.CryptoProvider;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The signature algorithm with which {@link CryptoContract} creates its keys, certificates and
 * blocks. Describe it with the Java library that implements it, not with the adapter under test, so
 * that the contract can check the adapter's output independently:
 *
 * <pre>{@code
 * TestAlgorithm.of(
 *     "1.3.101.113",
 *     () -> KeyPairGenerator.getInstance("Ed448").generateKeyPair(),
 *     () -> Signature.getInstance("Ed448"))
 * }</pre>
 *
 * <p>Immutable.
 */
public final class TestAlgorithm {

  static final TestAlgorithm P256 = ecdsa("secp256r1", "SHA256", "1.2.840.10045.4.3.2");

  /** Members sign with SHA-256 on every curve. */
  static final TestAlgorithm P384 = ecdsa("secp384r1", "SHA256", "1.2.840.10045.4.3.2");

  static final TestAlgorithm ED25519 =
      of(
          "1.3.101.112",
          () -> KeyPairGenerator.getInstance("Ed25519").generateKeyPair(),
          () -> Signature.getInstance("Ed25519"));

  /** An algorithm that Fabric accepts only for CAs. */
  static final TestAlgorithm P384_WITH_SHA384 = ecdsa("secp384r1", "SHA384", "1.2.840.10045.4.3.3");

  /** An algorithm that Fabric accepts only for CAs. It always returns the same key. */
  static final TestAlgorithm RSA =
      of(
          "1.2.840.113549.1.1.11",
          TestAlgorithm::fixedRsaKey,
          () -> Signature.getInstance("SHA256withRSA"));

  /** An algorithm that Fabric does not accept. */
  static final TestAlgorithm P256_WITH_SHA1 = ecdsa("secp256r1", "SHA1", "1.2.840.10045.4.1");

  private final String identifier;
  private final Callable<KeyPair> keys;
  private final Callable<Signature> signatures;
  private final Callable<MessageDigest> digests;
  private final boolean hasLowS;

  private TestAlgorithm(
      String identifier,
      Callable<KeyPair> keys,
      Callable<Signature> signatures,
      Callable<MessageDigest> digests,
      boolean hasLowS) {
    this.identifier = identifier;
    this.keys = keys;
    this.signatures = signatures;
    this.digests = digests;
    this.hasLowS = hasLowS;
  }

  /**
   * Describes an algorithm that members and their CAs sign with.
   *
   * @param identifier the signature algorithm's object identifier in certificates, such as {@code
   *     1.3.101.113}
   * @param keys generates a key pair with the standard X.509 and PKCS #8 encodings
   * @param signatures creates a {@link Signature}, with its parameters already set
   * @throws IllegalArgumentException if the identifier is not in dotted decimal notation
   */
  public static TestAlgorithm of(
      String identifier, Callable<KeyPair> keys, Callable<Signature> signatures) {
    Asn1.identifier(identifier);
    return new TestAlgorithm(identifier, keys, signatures, Sha256::digest, false);
  }

  /** Returns a copy that uses another hash function than SHA-256 for PKI-IDs and blocks. */
  public TestAlgorithm withHash(Callable<MessageDigest> digests) {
    return new TestAlgorithm(identifier, keys, signatures, digests, hasLowS);
  }

  /** Returns a copy of an ECDSA algorithm that requires a low S value, as Fabric does. */
  public TestAlgorithm withLowS() {
    return new TestAlgorithm(identifier, keys, signatures, digests, true);
  }

  /** Returns the algorithm for a result of {@link CryptoProvider#keyAlgorithm}. */
  static TestAlgorithm named(String keyAlgorithm) {
    return switch (keyAlgorithm) {
      case "p256" -> P256;
      case "p384" -> P384;
      case "ed25519" -> ED25519;
      default ->
          throw new IllegalStateException(
              "keyAlgorithm() returns '%s' instead of p256, p384 or ed25519; override algorithm() in the test to describe that algorithm"
                  .formatted(keyAlgorithm));
    };
  }

  private static TestAlgorithm ecdsa(String curve, String hash, String identifier) {
    Callable<KeyPair> keys =
        () -> {
          KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
          generator.initialize(new ECGenParameterSpec(curve));
          return generator.generateKeyPair();
        };
    return of(identifier, keys, () -> Signature.getInstance(hash + "withECDSA")).withLowS();
  }

  /**
   * Returns a 2048-bit key, which anyone can factor. Generating a real one takes seconds, and no
   * test needs a secret.
   */
  private static KeyPair fixedRsaKey() throws GeneralSecurityException {
    BigInteger p = BigInteger.valueOf(13).shiftLeft(1020).add(BigInteger.valueOf(1125));
    BigInteger q = BigInteger.valueOf(15).shiftLeft(1020).add(BigInteger.valueOf(1627));
    BigInteger n = p.multiply(q);
    BigInteger e = RSAKeyGenParameterSpec.F4;
    BigInteger d = e.modInverse(p.subtract(BigInteger.ONE).multiply(q.subtract(BigInteger.ONE)));
    BigInteger dp = d.mod(p.subtract(BigInteger.ONE));
    BigInteger dq = d.mod(q.subtract(BigInteger.ONE));
    KeyFactory keys = KeyFactory.getInstance("RSA");
    return new KeyPair(
        keys.generatePublic(new RSAPublicKeySpec(n, e)),
        keys.generatePrivate(new RSAPrivateCrtKeySpec(n, e, d, p, q, dp, dq, q.modInverse(p))));
  }

  /** Returns whether this is the ECDSA that members of a Fabric network use. */
  boolean isFabricEcdsa() {
    return List.of(P256, P384).contains(this);
  }

  boolean hasLowS() {
    return hasLowS;
  }

  /** Returns the encoded {@code AlgorithmIdentifier} of certificates and CRLs. */
  byte[] identifier() {
    return Asn1.sequence(objectIdentifier());
  }

  byte[] objectIdentifier() {
    return Asn1.identifier(identifier);
  }

  /** Returns a copy that signs in the same way, but claims to be another algorithm. */
  TestAlgorithm labeledAs(TestAlgorithm other) {
    return new TestAlgorithm(other.identifier, keys, signatures, digests, hasLowS);
  }

  TestKey newKey() {
    return new TestKey(this, call(keys));
  }

  Bytes sign(PrivateKey key, Bytes message) {
    return call(() -> {
      Signature signature = signatures.call();
      signature.initSign(key);
      signature.update(message.toArray());
      return Bytes.wrap(signature.sign());
    });
  }

  boolean verify(PublicKey key, Bytes signature, Bytes message) {
    Signature verifier = call(signatures);
    try {
      verifier.initVerify(key);
      verifier.update(message.toArray());
      return verifier.verify(signature.toArray());
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  /** Returns the hash of the concatenated parts. */
  Bytes hash(List<Bytes> parts) {
    return Bytes.wrap(call(digests).digest(Bytes.concat(parts).toArray()));
  }

  /** Runs the contract's own cryptography, which does not count against the adapter's timeout. */
  private <T> T call(Callable<T> library) {
    return FailFast.waiting("the algorithm " + identifier, () -> callUnchecked(library));
  }

  private <T> T callUnchecked(Callable<T> library) {
    try {
      return library.call();
    } catch (Exception e) {
      throw new IllegalStateException("the contract cannot use the algorithm " + identifier, e);
    }
  }
}
