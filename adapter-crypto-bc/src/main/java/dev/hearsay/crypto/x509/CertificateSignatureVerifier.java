// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.signature.EcdsaSignature;
import dev.hearsay.crypto.signature.HashFamily;
import dev.hearsay.crypto.signature.KeyKind;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.oiw.OIWObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.operator.ContentVerifier;
import org.bouncycastle.operator.DefaultAlgorithmNameFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;

/**
 * A verifier for CA signatures on certificates and CRLs. It supports ECDSA, RSA and Ed25519 with
 * SHA-256 or a longer hash, ML-DSA, and any algorithms added with {@link SignatureProvider#with}.
 * As in Fabric, only a CRL may use SHA-1. Thread-safe.
 */
public final class CertificateSignatureVerifier {

  private static final Set<ASN1ObjectIdentifier> ECDSA =
      Set.of(
          X9ObjectIdentifiers.ecdsa_with_SHA256,
          X9ObjectIdentifiers.ecdsa_with_SHA384,
          X9ObjectIdentifiers.ecdsa_with_SHA512);

  /** The JDK's names for the RSA signature algorithms. */
  private static final Map<ASN1ObjectIdentifier, String> RSA =
      Map.of(
          PKCSObjectIdentifiers.sha256WithRSAEncryption, "SHA256withRSA",
          PKCSObjectIdentifiers.sha384WithRSAEncryption, "SHA384withRSA",
          PKCSObjectIdentifiers.sha512WithRSAEncryption, "SHA512withRSA",
          PKCSObjectIdentifiers.id_RSASSA_PSS, "RSASSA-PSS");

  private static final Set<ASN1ObjectIdentifier> RSA_WITH_SHA1 =
      Set.of(PKCSObjectIdentifiers.sha1WithRSAEncryption, OIWObjectIdentifiers.sha1WithRSA);

  /** The JDK's names for ML-DSA, whose keys and signatures have the same identifier (RFC 9881). */
  private static final Map<AlgorithmIdentifier, String> ML_DSA =
      Map.of(
          new AlgorithmIdentifier(NISTObjectIdentifiers.id_ml_dsa_44), "ML-DSA-44",
          new AlgorithmIdentifier(NISTObjectIdentifiers.id_ml_dsa_65), "ML-DSA-65",
          new AlgorithmIdentifier(NISTObjectIdentifiers.id_ml_dsa_87), "ML-DSA-87");

  /** The algorithm that nearly all CAs in Fabric networks use. */
  private static final AlgorithmIdentifier ECDSA_WITH_SHA256 =
      new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

  private final SignatureProvider libraries;

  /**
   * Creates a verifier. Where possible, it uses the same library that verifies the signatures of
   * identities. Otherwise, it uses the JDK for RSA and ML-DSA, and Bouncy Castle for everything
   * else.
   */
  public CertificateSignatureVerifier(SignatureProvider libraries) {
    this.libraries = libraries;
  }

  /** Returns whether a root CA certificate is signed with its own key. */
  public boolean isSelfSigned(Certificate root) {
    return isSignedBy(root, root);
  }

  /**
   * Returns whether {@code certificate} was signed with the key of {@code issuer}. Nothing else is
   * checked.
   */
  boolean isSignedBy(Certificate certificate, Certificate issuer) {
    return verify(
        issuer.publicKey(),
        certificate.signatureAlgorithm(),
        certificate.signedPart(),
        certificate.signature());
  }

  /**
   * Checks that nodes can verify a CA's signatures. If the CA uses a non-Fabric algorithm and its
   * certificate is self-signed, the signature on that certificate must also be valid. An invalid
   * signature means that this node uses different algorithm parameters than the CA did, such as a
   * different SM2 user ID.
   *
   * @param where the file or configuration section that contains the CA certificate
   * @throws CryptoConfigurationException if nodes cannot verify the CA's signatures
   */
  public void requireSupported(String where, Certificate authority) {
    SubjectPublicKeyInfo key = authority.publicKey();
    if (!supports(key)) {
      throw libraries.unsupported(where, key);
    }
    if (libraries.authorityKey(key, authority.signatureAlgorithm()).isPresent()
        && authority.issuer().equals(authority.subject())
        && !isSelfSigned(authority)) {
      throw new CryptoConfigurationException(
          where,
          "its signature cannot be verified with the algorithm configured on this node",
          "use the parameters that the keys were created with, such as the SM2 user ID");
    }
  }

  private boolean supports(SubjectPublicKeyInfo authority) {
    return authority.getAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption)
        || ML_DSA.containsKey(authority.getAlgorithm())
        || libraries.supports(authority);
  }

  /**
   * Names the algorithm that makes it impossible to tell whether {@code issuer} has signed {@code
   * certificate}, or returns empty if the signature can be verified.
   */
  Optional<String> unsupportedAlgorithm(Certificate certificate, Certificate issuer) {
    if (!supports(issuer.publicKey())) {
      return Optional.of(
          "the %s of %s is not supported".formatted(KeyKind.of(issuer.publicKey()), issuer));
    }
    AlgorithmIdentifier algorithm = certificate.signatureAlgorithm();
    ASN1ObjectIdentifier id = algorithm.getAlgorithm();
    if (ECDSA.contains(id)
        || RSA.containsKey(id)
        || ML_DSA.containsKey(algorithm)
        || id.equals(EdECObjectIdentifiers.id_Ed25519)
        || libraries.authorityKey(issuer.publicKey(), algorithm).isPresent()) {
      return Optional.empty();
    }
    String name =
        usesSha1(algorithm) ? "SHA-1" : new DefaultAlgorithmNameFinder().getAlgorithmName(id);
    return Optional.of(certificate + " is signed with " + name + ", which is not supported");
  }

  boolean verify(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    return libraries
        .authorityKey(key, algorithm)
        .map(added -> added.verifyWithAnyS(signature, message))
        .orElseGet(() -> verifyStandard(key, algorithm, message, signature));
  }

  private static boolean usesSha1(AlgorithmIdentifier algorithm) {
    ASN1ObjectIdentifier id = algorithm.getAlgorithm();
    return RSA_WITH_SHA1.contains(id) || id.equals(X9ObjectIdentifiers.ecdsa_with_SHA1);
  }

  /**
   * Works like {@link #verify}, but also accepts what Fabric accepts only on a CRL: SHA-1, and
   * other bytes after the two integers of an ECDSA signature.
   */
  boolean verifyLeniently(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    if (verify(key, algorithm, message, signature)) {
      return true;
    }
    ASN1ObjectIdentifier id = algorithm.getAlgorithm();
    if (RSA_WITH_SHA1.contains(id)) {
      return verifyWithJdk("RSA", "SHA1withRSA", key, algorithm, message, signature);
    }
    return (ECDSA.contains(id) || usesSha1(algorithm))
        && libraries.supports(key)
        && EcdsaSignature.parsePrefix(signature)
            .filter(parsed ->
                verifyWithBouncyCastle(key, new AlgorithmIdentifier(id), message, parsed.encode()))
            .isPresent();
  }

  /**
   * Verifies a signature that uses a standard algorithm. Only supported keys are passed to a
   * library, because others, such as keys with explicit curve parameters, can take arbitrarily long
   * to process. Bouncy Castle rechecks an ECDSA signature that the faster library has rejected.
   */
  private boolean verifyStandard(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    ASN1ObjectIdentifier id = algorithm.getAlgorithm();
    String rsa = RSA.get(id);
    if (rsa != null) {
      return verifyWithJdk("RSA", rsa, key, algorithm, message, signature);
    }
    String mlDsa = ML_DSA.get(algorithm);
    if (mlDsa != null) {
      return algorithm.equals(key.getAlgorithm())
          && verifyWithJdk(mlDsa, mlDsa, key, algorithm, message, signature);
    }
    if (algorithm.equals(ECDSA_WITH_SHA256) && verifyEcdsaWithSha256(key, message, signature)) {
      return true;
    }
    boolean isWellFormed =
        ECDSA.contains(id)
            ? EcdsaSignature.parse(signature).isPresent()
            : id.equals(EdECObjectIdentifiers.id_Ed25519);
    return isWellFormed
        && libraries.supports(key)
        && verifyWithBouncyCastle(key, algorithm, message, signature);
  }

  /**
   * Verifies a signature with the JDK, which limits the sizes of RSA's modulus, exponent and salt.
   * Bouncy Castle is not used, because it would test the modulus for primality and allocate as much
   * memory for the salt as the sender's PSS parameters specify.
   */
  private static boolean verifyWithJdk(
      String keyType,
      String name,
      SubjectPublicKeyInfo key,
      AlgorithmIdentifier algorithm,
      Bytes message,
      Bytes signature) {
    try {
      Signature verifier = Signature.getInstance(name);
      if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance(verifier.getAlgorithm());
        parameters.init(algorithm.getParameters().toASN1Primitive().getEncoded());
        verifier.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
      }
      verifier.initVerify(
          KeyFactory.getInstance(keyType).generatePublic(new X509EncodedKeySpec(key.getEncoded())));
      verifier.update(message.asByteBuffer());
      return verifier.verify(signature.toArray());
    } catch (GeneralSecurityException | IOException | RuntimeException invalid) {
      return false;
    }
  }

  private boolean verifyEcdsaWithSha256(SubjectPublicKeyInfo key, Bytes message, Bytes signature) {
    return libraries
        .verificationKey(key, HashFamily.SHA2)
        .filter(usable -> usable.algorithm().signature().equals("SHA256withECDSA"))
        .filter(usable -> usable.verifyWithAnyS(signature, message))
        .isPresent();
  }

  private boolean verifyWithBouncyCastle(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    try {
      ContentVerifier verifier =
          new JcaContentVerifierProviderBuilder()
              .setProvider(libraries.bouncyCastle())
              .build(key)
              .get(algorithm);
      try (OutputStream out = verifier.getOutputStream()) {
        out.write(message.toArray());
      }
      return verifier.verify(signature.toArray());
    } catch (OperatorCreationException | IOException | RuntimeException invalid) {
      // The key does not match the algorithm, or the parameters are invalid.
      return false;
    }
  }
}
