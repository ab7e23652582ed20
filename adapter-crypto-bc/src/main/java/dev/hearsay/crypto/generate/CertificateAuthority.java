// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.KeyFile;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import dev.hearsay.wire.der.Pkcs8;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;

/**
 * A certificate authority (CA) with its private key. It issues certificates and certificate
 * revocation lists (CRLs). The certificates have low-S signatures and random serial numbers.
 */
public final class CertificateAuthority {

  private static final int SERIAL_BITS = 127;

  private final Owner owner;
  private final KeyPair keys;
  private final SignatureAlgorithm algorithm;
  private final X500Name name;
  private final Certificate certificate;

  private CertificateAuthority(
      Owner owner, CertificateRequest self, KeyPair keys, SignatureAlgorithm algorithm) {
    this.owner = owner;
    this.keys = keys;
    this.algorithm = algorithm;
    this.name = name(owner, self);
    Certificate signed = sign(self, name);
    this.certificate = signed.withLowS(signed);
  }

  private CertificateAuthority(
      Owner owner,
      Certificate certificate,
      X500Name name,
      KeyPair keys,
      SignatureAlgorithm algorithm) {
    this.owner = owner;
    this.keys = keys;
    this.algorithm = algorithm;
    this.name = name;
    this.certificate = certificate;
  }

  /**
   * The settings shared by all CAs of an organization.
   *
   * @param organization the organization attribute (O) in the names of all certificates
   * @param provider the provider that signs with the CA keys
   * @param random the source of serial numbers
   */
  public record Owner(String organization, Provider provider, SecureRandom random) {}

  /**
   * Creates a root CA.
   *
   * @param owner the organization
   * @param self the request for the CA's own certificate, with the public key from {@code keys}
   * @param keys the CA's key pair
   * @param algorithm the algorithm of {@code keys}
   */
  public static CertificateAuthority root(
      Owner owner, CertificateRequest self, KeyPair keys, KeyAlgorithm algorithm) {
    return root(owner, self, keys, algorithm.caAlgorithm());
  }

  /** Creates a root CA that uses any algorithm supported by the owner's provider. */
  public static CertificateAuthority root(
      Owner owner, CertificateRequest self, KeyPair keys, SignatureAlgorithm algorithm) {
    return new CertificateAuthority(owner, self, keys, algorithm);
  }

  /**
   * Loads a CA from the PEM files that contain its certificate and private key.
   *
   * @throws CryptoConfigurationException if either file cannot be read, or the key does not match
   *     the certificate
   */
  static CertificateAuthority open(
      Owner owner, Path certificateFile, Path keyFile, SignatureAlgorithm algorithm) {
    try {
      Certificate certificate =
          Certificate.parsePem(PemFile.read(certificateFile))
              .orElseThrow(() -> new IOException("no certificate in " + certificateFile));
      Bytes pem = PemFile.read(keyFile);
      KeyFile file = KeyFile.of(new MspPart(keyFile.toString(), pem));
      byte[] key = Pkcs8.of(file.key(), certificate.publicKey().getEncoded());
      KeyFactory factory = algorithm.newKeyFactory(owner.provider());
      KeyPair keys =
          new KeyPair(
              factory.generatePublic(new X509EncodedKeySpec(certificate.publicKey().getEncoded())),
              factory.generatePrivate(new PKCS8EncodedKeySpec(key)));
      if (!isPair(keys, algorithm.newSignature(owner.provider()))) {
        throw new CryptoConfigurationException(
            keyFile.toString(),
            "the key does not match the certificate in " + certificateFile,
            "restore the CA's private key");
      }
      X500Name name = X500Name.getInstance(certificate.subject().toArray());
      return new CertificateAuthority(owner, certificate, name, keys, algorithm);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new CryptoConfigurationException(
          String.valueOf(keyFile.getParent()),
          "contains no CA (" + e + ")",
          "generate the network again");
    }
  }

  private static boolean isPair(KeyPair keys, Signature signature) throws GeneralSecurityException {
    byte[] message = keys.getPublic().getEncoded();
    signature.initSign(keys.getPrivate());
    signature.update(message);
    byte[] signed = signature.sign();
    signature.initVerify(keys.getPublic());
    signature.update(message);
    return signature.verify(signed);
  }

  /** Creates an intermediate CA that has the same owner and key algorithm as this CA. */
  public CertificateAuthority intermediate(CertificateRequest self, KeyPair subordinateKeys) {
    return new CertificateAuthority(
        owner, issue(self), name(owner, self), subordinateKeys, algorithm);
  }

  /** Returns the CA's certificate. */
  public Certificate certificate() {
    return certificate;
  }

  /** Returns the CA's key pair. */
  public KeyPair keys() {
    return keys;
  }

  /** Issues a certificate without validating the request. */
  public Certificate issue(CertificateRequest request) {
    return sign(request.with(authorityKeyId()), name(owner, request)).withLowS(certificate);
  }

  private Extension authorityKeyId() {
    return CertificateRequest.nonCritical(
        Extension.authorityKeyIdentifier,
        new AuthorityKeyIdentifier(CertificateRequest.keyId(KeyPairs.publicKey(keys))));
  }

  private Certificate sign(CertificateRequest request, X500Name subject) {
    X509v3CertificateBuilder builder =
        new X509v3CertificateBuilder(
            name,
            new BigInteger(SERIAL_BITS, owner.random()).setBit(SERIAL_BITS - 1),
            Date.from(request.notBefore()),
            Date.from(request.notAfter()),
            subject,
            request.key());
    try {
      for (Extension extension : request.extensions()) {
        builder.addExtension(extension);
      }
      Bytes encoded = Bytes.wrap(builder.build(signer()).getEncoded());
      return Certificate.parse(encoded).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException("the certificate cannot be encoded", e);
    }
  }

  /**
   * Issues a PEM-encoded CRL.
   *
   * @param serials the serial numbers of the revoked certificates
   * @param at the issue date of the CRL
   */
  public Bytes revocationList(Collection<BigInteger> serials, Instant at) {
    X509v2CRLBuilder builder = new X509v2CRLBuilder(name, Date.from(at));
    serials.forEach(serial -> builder.addCRLEntry(serial, Date.from(at), 0));
    try {
      builder.addExtension(authorityKeyId());
      return PemBlock.encode("X509 CRL", builder.build(signer()).getEncoded());
    } catch (IOException e) {
      throw new UncheckedIOException("the revocation list cannot be encoded", e);
    }
  }

  /** Returns a signer for a single certificate or CRL. */
  private ContentSigner signer() {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    return new ContentSigner() {
      @Override
      public AlgorithmIdentifier getAlgorithmIdentifier() {
        return algorithm.inCertificates();
      }

      @Override
      public OutputStream getOutputStream() {
        return content;
      }

      @Override
      public byte[] getSignature() {
        try {
          Signature signature = algorithm.newSignature(owner.provider());
          signature.initSign(keys.getPrivate());
          signature.update(content.toByteArray());
          return signature.sign();
        } catch (GeneralSecurityException e) {
          throw new IllegalStateException("the new key cannot sign", e);
        }
      }
    };
  }

  private static X500Name name(Owner owner, CertificateRequest request) {
    X500NameBuilder builder = new X500NameBuilder(BCStyle.INSTANCE);
    builder.addRDN(BCStyle.O, owner.organization());
    request.units().forEach(unit -> builder.addRDN(BCStyle.OU, unit));
    return builder.addRDN(BCStyle.CN, request.commonName()).build();
  }
}
