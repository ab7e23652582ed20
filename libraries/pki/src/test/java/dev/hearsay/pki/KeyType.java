// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;

/** The keys of certificates that Fabric accepts for TLS. */
public enum KeyType {
  P256("EC", "SHA256withECDSA"),
  P384("EC", "SHA384withECDSA"),
  P521("EC", "SHA512withECDSA"),
  RSA("RSA", "SHA256withRSA"),
  ED25519("EdDSA", "Ed25519"),
  /** Only a CA can have such a key. */
  ML_DSA("ML-DSA", "ML-DSA-87");

  private final String algorithm;
  private final String signature;

  KeyType(String algorithm, String signature) {
    this.algorithm = algorithm;
    this.signature = signature;
  }

  private AlgorithmParameterSpec parameters() {
    return switch (this) {
      case P256 -> new ECGenParameterSpec("secp256r1");
      case P384 -> new ECGenParameterSpec("secp384r1");
      case P521 -> new ECGenParameterSpec("secp521r1");
      case RSA -> new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4);
      case ED25519 -> NamedParameterSpec.ED25519;
      case ML_DSA -> NamedParameterSpec.ML_DSA_87;
    };
  }

  public KeyPair newPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      generator.initialize(parameters());
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot make test keys", e);
    }
  }

  /** The algorithm with which an authority that has such a key signs certificates. */
  String signature() {
    return signature;
  }
}
