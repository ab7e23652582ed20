// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSASSAPSSparams;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.TBSCertificate;

/**
 * The rules that Fabric applies to an MSP in addition to those of {@link Msp}. Commands check them
 * before they write a genesis block or an MSP directory. Nodes do not, so that existing channels
 * and ledgers remain usable.
 *
 * <p>Each method throws a {@link dev.hearsay.crypto.base.CryptoConfigurationException} that
 * identifies the file.
 */
@InternalApi
public final class FabricRules {
  private static final Map<ASN1ObjectIdentifier, Integer> PSS_SALT_BYTES =
      Map.of(
          NISTObjectIdentifiers.id_sha256, 32,
          NISTObjectIdentifiers.id_sha384, 48,
          NISTObjectIdentifiers.id_sha512, 64);

  private FabricRules() {}

  /** Validates an MSP with the rules of both Hearsay and Fabric. */
  public static void check(
      MspConfiguration configuration, ChannelLevel level, SignatureProvider provider) {
    Msp msp = Msp.of(configuration, level, provider);
    configuration.authorities().roots().forEach(root -> checkRoot(root, provider));
    configuration.tlsAuthorities().roots().forEach(FabricRules::checkCa);
    Stream.of(
            configuration.authorities().intermediates(),
            configuration.tlsAuthorities().intermediates(),
            configuration.admins())
        .flatMap(List::stream)
        .forEach(issued -> {
          checkKeyIdentifiers(issued);
          checkSignatureAlgorithm(issued);
        });
    configuration.admins().forEach(admin -> checkAdmin(admin, msp));
  }

  /** Checks a file for {@code cacerts}. */
  public static void checkRoot(MspPart file, SignatureProvider provider) {
    checkCa(file);
    Certificate root = certificate(file);
    if (!root.isEcdsaSigned()) {
      return; // Fabric looks for the issuer only in order to normalize an ECDSA signature.
    }
    if (!new CertificateSignatureVerifier(provider).isSelfSigned(root)) {
      throw file.unusable(
          "Fabric rejects " + root + " as a root CA, because it has no valid self-signature",
          "use a root CA; an intermediate CA belongs in intermediatecerts");
    }
    KeyUsage usage = KeyUsage.fromExtensions(fields(file).getExtensions());
    if (usage != null && !usage.hasUsages(KeyUsage.keyCertSign)) {
      throw rejected(file, "its key usage lacks keyCertSign");
    }
  }

  /** Checks a file for {@code tlscacerts}, whose CA does not have to be self-signed. */
  public static void checkCa(MspPart file) {
    Certificate ca = certificate(file);
    if (!ca.isCa() || ca.subjectKeyIdentifier().isEmpty()) {
      throw rejected(file, "it is not a CA certificate with a subject key identifier");
    }
    checkKeyIdentifiers(file);
  }

  private static void checkKeyIdentifiers(MspPart file) {
    Extensions extensions = fields(file).getExtensions();
    if (Stream.of(Extension.subjectKeyIdentifier, Extension.authorityKeyIdentifier)
        .flatMap(id -> Stream.ofNullable(Extensions.getExtension(extensions, id)))
        .anyMatch(Extension::isCritical)) {
      throw rejected(file, "a key identifier is marked as critical");
    }
  }

  private static void checkSignatureAlgorithm(MspPart file) {
    AlgorithmIdentifier algorithm = fields(file).getSignature();
    if (!algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
      return;
    }
    RSASSAPSSparams pss = RSASSAPSSparams.getInstance(algorithm.getParameters());
    ASN1ObjectIdentifier hash = pss.getHashAlgorithm().getAlgorithm();
    AlgorithmIdentifier maskHash =
        AlgorithmIdentifier.getInstance(pss.getMaskGenAlgorithm().getParameters());
    if (!maskHash.getAlgorithm().equals(hash)
        || pss.getSaltLength().intValue() != PSS_SALT_BYTES.getOrDefault(hash, -1)) {
      throw rejected(
          file,
          "an RSA-PSS signature must use only one of SHA-256, SHA-384 and SHA-512, with a salt as"
              + " long as the hash");
    }
  }

  /** Fabric tolerates a revoked administrator, but not one that is a CA or has the wrong issuer. */
  private static void checkAdmin(MspPart file, Msp msp) {
    if (msp.validatePastSigner(ParsedIdentity.of(msp.org(), file.content()))
            instanceof MspValidation.Rejected rejected
        && rejected.reason() != Rejection.REVOKED_IDENTITY) {
      throw file.unusable(
          "it cannot be an administrator: " + rejected.detail(), "replace or remove it");
    }
  }

  private static Certificate certificate(MspPart file) {
    return file.requireCertificate("provide one PEM block of type CERTIFICATE");
  }

  private static TBSCertificate fields(MspPart file) {
    return org.bouncycastle.asn1.x509.Certificate.getInstance(certificate(file).encoded().toArray())
        .getTBSCertificate();
  }

  private static CryptoConfigurationException rejected(MspPart file, String reason) {
    return file.unusable(
        "Fabric rejects " + certificate(file) + ": " + reason, "reissue the certificate");
  }
}
