// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;
import org.jspecify.annotations.Nullable;

/**
 * A signature algorithm for the members of a network and their CAs. You can use any algorithm that
 * a Java library provides:
 *
 * <pre>{@code
 * SignatureAlgorithm.named("secp256k1")
 *     .curve("secp256k1")
 *     .signature("SHA256withECDSA")
 *     .lowS()
 *     .build()
 * }</pre>
 *
 * <p>Call {@link SignatureProvider#with} to add the algorithm to a node. Use the Java Cryptography
 * Architecture (JCA) names from the library's documentation. Immutable.
 */
public final class SignatureAlgorithm {

  private final String name;
  private final String keyType;
  private final @Nullable AlgorithmParameterSpec keyParameters;
  private final String signature;
  private final @Nullable AlgorithmParameterSpec signatureParameters;
  private final String identifier;
  private final String hash;
  private final boolean hasLowS;
  private final @Nullable Provider library;

  private SignatureAlgorithm(Builder builder) {
    this.name = builder.name;
    this.keyType = builder.keyType;
    this.keyParameters = builder.keyParameters;
    this.signature = builder.signature;
    this.signatureParameters = builder.signatureParameters;
    this.identifier = builder.identifier;
    this.hash = builder.hash;
    this.hasLowS = builder.hasLowS;
    this.library = builder.library;
  }

  /**
   * Returns a builder for an algorithm.
   *
   * @param name the name that selects the algorithm in options and configuration files
   */
  public static Builder named(String name) {
    return new Builder(name);
  }

  /** Returns the name that selects this algorithm in options and configuration files. */
  public String name() {
    return name;
  }

  /** Returns the JCA name of the key type. */
  String keyType() {
    return keyType;
  }

  /**
   * Creates a factory that decodes this algorithm's keys.
   *
   * @throws GeneralSecurityException if the provider does not support the key type
   */
  public KeyFactory newKeyFactory(Provider provider) throws GeneralSecurityException {
    return KeyFactory.getInstance(keyType, provider);
  }

  /** Returns the JCA name of the signature algorithm. */
  public String signature() {
    return signature;
  }

  /** Returns the name of the hash function for PKI-IDs and blocks. */
  String hash() {
    return hash;
  }

  /** Returns whether signatures must have a low S value. */
  boolean hasLowS() {
    return hasLowS;
  }

  /**
   * Returns the library that implements the algorithm. Null means Bouncy Castle or, for Fabric's
   * algorithms, the best available library.
   */
  @Nullable Provider library() {
    return library;
  }

  /**
   * Generates a key pair.
   *
   * @throws GeneralSecurityException if {@code provider} does not support the key type
   */
  public KeyPair newKeys(Provider provider, SecureRandom random) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(keyType, provider);
    if (keyParameters != null) {
      generator.initialize(keyParameters, random);
    }
    return generator.generateKeyPair();
  }

  /**
   * Creates a {@link Signature} for signing or verifying one message.
   *
   * @throws GeneralSecurityException if {@code provider} does not support the signature algorithm
   */
  public Signature newSignature(Provider provider) throws GeneralSecurityException {
    Signature created = Signature.getInstance(signature, provider);
    if (signatureParameters != null) {
      created.setParameter(signatureParameters);
    }
    return created;
  }

  /**
   * Returns the identifier that certificates use for this signature algorithm.
   *
   * @throws IllegalArgumentException if the identifier is unknown and was not set on the builder
   */
  public AlgorithmIdentifier inCertificates() {
    return identifier.isEmpty()
        ? new DefaultSignatureAlgorithmIdentifierFinder().find(signature)
        : new AlgorithmIdentifier(new ASN1ObjectIdentifier(identifier));
  }

  @Override
  public String toString() {
    return name;
  }

  /**
   * A builder for an algorithm. Only {@link #signature} and either a curve or a key type are
   * required.
   */
  public static final class Builder {

    private final String name;
    private String keyType = "";
    private @Nullable AlgorithmParameterSpec keyParameters;
    private String signature = "";
    private @Nullable AlgorithmParameterSpec signatureParameters;
    private String identifier = "";
    private String hash = "SHA-256";
    private boolean hasLowS;
    private @Nullable Provider library;

    private Builder(String name) {
      this.name = name;
    }

    /** Specifies elliptic curve keys on the named curve, such as {@code brainpoolP256r1}. */
    public Builder curve(String curve) {
      return keys("EC", new ECGenParameterSpec(curve));
    }

    /** Sets the key type, such as {@code ML-DSA-65}, for keys that are not defined by a curve. */
    public Builder keys(String type) {
      keyType = type;
      return this;
    }

    /**
     * Sets the key type and the parameters that its key generator needs, such as the key length.
     */
    public Builder keys(String type, AlgorithmParameterSpec parameters) {
      keyParameters = parameters;
      return keys(type);
    }

    /** Sets the name of the signature algorithm, such as {@code SHA384withECDSA}. */
    public Builder signature(String algorithm) {
      signature = algorithm;
      return this;
    }

    /**
     * Sets the name of the signature algorithm and the parameters needed to sign and verify, such
     * as the SM2 user ID.
     */
    public Builder signature(String algorithm, AlgorithmParameterSpec parameters) {
      signatureParameters = parameters;
      return signature(algorithm);
    }

    /**
     * Requires low-S signatures, as Fabric does. Every ECDSA signature has two valid forms, and
     * only the one with the lower S value is then accepted. Otherwise, anyone could change the
     * bytes of a message that someone else has signed.
     */
    public Builder lowS() {
      hasLowS = true;
      return this;
    }

    /**
     * Sets the hash function for PKI-IDs and blocks, such as {@code SM3}. The default is SHA-256.
     * The function must produce 32-byte hashes.
     */
    public Builder hash(String algorithm) {
      hash = algorithm;
      return this;
    }

    /**
     * Sets the object identifier that certificates use for the signature algorithm. Call this
     * method only if the identifier cannot be determined automatically.
     */
    public Builder identifier(String oid) {
      identifier = oid;
      return this;
    }

    /** Sets the library that implements the algorithm. The default is Bouncy Castle. */
    public Builder library(Provider provider) {
      library = provider;
      return this;
    }

    /**
     * Builds the algorithm.
     *
     * @throws CryptoConfigurationException if the name, key type or signature algorithm is missing
     */
    public SignatureAlgorithm build() {
      if (name.isBlank() || keyType.isEmpty() || signature.isEmpty()) {
        throw new CryptoConfigurationException(
            "signature algorithm '" + name + "'",
            "its description is incomplete",
            "specify a name, a curve or another key type, and a signature algorithm");
      }
      return new SignatureAlgorithm(this);
    }
  }
}
