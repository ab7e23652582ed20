// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A certificate whose dates, key and extensions a test chooses freely, in contrast to the ordinary
 * ones of {@link TestAuthority}. It is signed on first use, and must not be changed afterward.
 */
public final class DraftCertificate {
  private final X500Name name;
  private final Instant now;
  private final Map<ASN1ObjectIdentifier, ASN1Encodable> extensions = new LinkedHashMap<>();
  private DraftCertificate issuer = this;
  private KeyPair keys = KeyType.P256.newPair();
  private int firstDay = -100;
  private int lastDay = 1_000;
  private @Nullable X509Certificate signed;

  private DraftCertificate(X500Name name, Instant now) {
    this.name = name;
    this.now = now;
  }

  /** A root CA. The days of all certificates below it count from {@code now}. */
  public static DraftCertificate root(String name, Instant now) {
    return new DraftCertificate(new X500Name("CN=" + name), now)
        .with(Extension.basicConstraints, new BasicConstraints(true));
  }

  public DraftCertificate intermediate(String subject) {
    DraftCertificate issued = root(subject, now);
    issued.issuer = this;
    return issued;
  }

  /** A certificate for {@code localhost}. The subject may be empty. */
  public DraftCertificate leaf(String subject) {
    X500NameBuilder names = new X500NameBuilder();
    DraftCertificate issued =
        new DraftCertificate(
            (subject.isEmpty() ? names : names.addRDN(BCStyle.CN, subject)).build(), now);
    issued.issuer = this;
    return issued.days(-10, 80).host("localhost");
  }

  /** Another certificate with the same subject, key, issuer and extensions. */
  public DraftCertificate renewed(int first, int last) {
    DraftCertificate copy = new DraftCertificate(name, now).keys(keys).days(first, last);
    copy.issuer = issuer.equals(this) ? copy : issuer;
    copy.extensions.putAll(extensions);
    return copy;
  }

  public DraftCertificate days(int first, int last) {
    firstDay = first;
    lastDay = last;
    return this;
  }

  public DraftCertificate keys(KeyPair pair) {
    keys = pair;
    return this;
  }

  public DraftCertificate host(String host) {
    return with(
        Extension.subjectAlternativeName,
        new GeneralNames(new GeneralName(GeneralName.dNSName, host)));
  }

  public DraftCertificate onlyFor(KeyPurposeId purpose) {
    return with(Extension.extendedKeyUsage, new ExtendedKeyUsage(purpose));
  }

  /** Sets a critical extension. */
  public DraftCertificate with(ASN1ObjectIdentifier type, ASN1Encodable value) {
    extensions.put(type, value);
    return this;
  }

  public DraftCertificate version1() {
    extensions.clear();
    return this;
  }

  public X509Certificate certificate() {
    try {
      if (signed == null) {
        signed = new JcaX509CertificateConverter().getCertificate(sign());
      }
      return signed;
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a test certificate", e);
    }
  }

  private X509CertificateHolder sign() throws IOException, OperatorCreationException {
    PrivateKey key = issuer.keys.getPrivate();
    ContentSigner signer =
        new JcaContentSignerBuilder(
                key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA")
            .build(key);
    BigInteger serial =
        BigInteger.valueOf(Integer.toUnsignedLong(Objects.hash(name, firstDay, lastDay)));
    Date first = Date.from(now.plus(Duration.ofDays(firstDay)));
    Date last = Date.from(now.plus(Duration.ofDays(lastDay)));
    if (extensions.isEmpty()) {
      return new JcaX509v1CertificateBuilder(
              issuer.name, serial, first, last, name, keys.getPublic())
          .build(signer);
    }
    var builder =
        new JcaX509v3CertificateBuilder(issuer.name, serial, first, last, name, keys.getPublic());
    for (var extension : extensions.entrySet()) {
      builder.addExtension(extension.getKey(), true, extension.getValue());
    }
    return builder.build(signer);
  }

  /** Returns this certificate and its issuers, without the root. */
  public List<DraftCertificate> chain() {
    return Stream.iterate(this, each -> !each.issuer.equals(each), each -> each.issuer).toList();
  }

  /** Writes the private key to a new file. */
  public Path writeKey(Path directory) {
    return write(
        directory, PemBlock.encode("PRIVATE KEY", keys.getPrivate().getEncoded()).toUtf8());
  }

  /** Writes certificates to a new file. */
  public static Path write(Path directory, List<DraftCertificate> all) {
    return write(
        directory,
        all.stream()
            .map(each -> TestAuthority.pem(each.certificate()))
            .collect(Collectors.joining()));
  }

  private static Path write(Path directory, String text) {
    try {
      return Files.writeString(Files.createTempFile(directory, "", ".pem"), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
