// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.signature.EcdsaSignature;
import dev.hearsay.crypto.signature.HashFamily;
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
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.operator.ContentVerifier;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;

/**
 * Verifies the signatures of certificate authorities on certificates and revocation lists: ECDSA,
 * RSA and Ed25519, with SHA-256 or a longer hash, and the algorithms that {@link
 * SignatureProvider#with} has added. Thread-safe.
 */
public final class CertificateSignatureVerifier {

  private static final Set<ASN1ObjectIdentifier> ECDSA =
      Set.of(
          X9ObjectIdentifiers.ecdsa_with_SHA256,
          X9ObjectIdentifiers.ecdsa_with_SHA384,
          X9ObjectIdentifiers.ecdsa_with_SHA512);

  /** The names that the JDK has for RSA signatures. */
  private static final Map<ASN1ObjectIdentifier, String> RSA =
      Map.of(
          PKCSObjectIdentifiers.sha256WithRSAEncryption, "SHA256withRSA",
          PKCSObjectIdentifiers.sha384WithRSAEncryption, "SHA384withRSA",
          PKCSObjectIdentifiers.sha512WithRSAEncryption, "SHA512withRSA",
          PKCSObjectIdentifiers.id_RSASSA_PSS, "RSASSA-PSS");

  /** Nearly all authorities of Fabric's networks sign with it. */
  private static final AlgorithmIdentifier USUAL =
      new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

  private final SignatureProvider libraries;

  /**
   * Verifies with the library for identities what that supports, RSA with the JDK, and all else
   * with Bouncy Castle.
   */
  public CertificateSignatureVerifier(SignatureProvider libraries) {
    this.libraries = libraries;
  }

  /** Whether the certificate of a root authority is signed by its own key. */
  public boolean isSelfSigned(Certificate root) {
    return isSignedBy(root, root);
  }

  /** Whether the key of {@code issuer} signed {@code certificate}. Checks nothing else. */
  boolean isSignedBy(Certificate certificate, Certificate issuer) {
    return verify(
        issuer.publicKey(),
        certificate.signatureAlgorithm(),
        certificate.signedPart(),
        certificate.signature());
  }

  /**
   * Checks that nodes can verify what an authority signs. If its algorithm is none of Fabric's, and
   * the certificate is signed by itself, that signature must be right: otherwise the algorithm has
   * other parameters here, such as another user ID.
   *
   * @param where the file or part of a configuration with its certificate
   * @throws CryptoConfigurationException if they cannot
   */
  public void requireSupported(String where, Certificate authority) {
    SubjectPublicKeyInfo key = authority.publicKey();
    if (!key.getAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption)
        && !libraries.supports(key)) {
      throw libraries.unsupported(where, key);
    }
    if (libraries.authorityKey(key, authority.signatureAlgorithm()).isPresent()
        && authority.issuer().equals(authority.subject())
        && !isSelfSigned(authority)) {
      throw new CryptoConfigurationException(
          where,
          "its key did not sign it by the algorithm that this node has",
          "use the parameters with which the keys were made, such as the user ID of SM2");
    }
  }

  boolean verify(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    return libraries
        .authorityKey(key, algorithm)
        .map(added -> added.verifyWithAnyS(signature, message))
        .orElseGet(() -> verifyStandard(key, algorithm, message, signature));
  }

  /** A library sees only supported keys: explicit curve parameters, for one, can cost any time. */
  private boolean verifyStandard(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    ASN1ObjectIdentifier id = algorithm.getAlgorithm();
    if (RSA.containsKey(id)) {
      return verifyRsa(key, algorithm, message, signature);
    }
    if (algorithm.equals(USUAL) && verifyUsual(key, message, signature)) {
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
   * The JDK limits the modulus, the exponent, and the salt. Bouncy Castle would test the modulus
   * for primality, and allocate as much salt as the sender's PSS parameters ask for.
   */
  private static boolean verifyRsa(
      SubjectPublicKeyInfo key, AlgorithmIdentifier algorithm, Bytes message, Bytes signature) {
    try {
      Signature verifier = Signature.getInstance(RSA.get(algorithm.getAlgorithm()));
      if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance(verifier.getAlgorithm());
        parameters.init(algorithm.getParameters().toASN1Primitive().getEncoded());
        verifier.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
      }
      verifier.initVerify(
          KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(key.getEncoded())));
      verifier.update(message.asByteBuffer());
      return verifier.verify(signature.toArray());
    } catch (GeneralSecurityException | IOException | RuntimeException invalid) {
      return false;
    }
  }

  private boolean verifyUsual(SubjectPublicKeyInfo key, Bytes message, Bytes signature) {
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
      // the key does not fit the algorithm, or the parameters are invalid
      return false;
    }
  }
}
