// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A certificate authority that writes issued certificates and keys to PEM files. */
public final class TestAuthority {

  /** No extension that limits the use of a certificate. */
  private static final Extensions ANYTHING = builder -> {};

  private static final Duration VALID = Duration.ofDays(1);
  private static final int FIRST_SERIAL = 0;

  /** Adds extensions to a certificate. */
  public interface Extensions {
    void addTo(X509v3CertificateBuilder builder) throws IOException;
  }

  /** The PEM files of an issued certificate and of its private key. */
  public record Issued(Path certificate, Path key) {}

  private final Path folder;
  private final KeyType type;
  private final X500Name name;
  private final KeyPair keys;
  private final X509Certificate certificate;
  private final AtomicInteger issued;

  /** An authority called {@code name} that writes into {@code folder}. */
  public TestAuthority(Path folder, String name) {
    this(folder, name, KeyType.P256);
  }

  /** An authority with a key of {@code type}. */
  public TestAuthority(Path folder, String name, KeyType type) {
    this(folder, new X500Name("CN=" + name), type, type.newPair(), FIRST_SERIAL, null);
  }

  private TestAuthority(
      Path folder,
      X500Name name,
      KeyType type,
      KeyPair keys,
      int serial,
      @Nullable TestAuthority parent) {
    this.folder = folder;
    this.type = type;
    this.name = name;
    this.keys = keys;
    this.issued = new AtomicInteger(serial);
    this.certificate = (parent == null ? this : parent).sign(this.name, keys, true, ANYTHING);
  }

  /** The same authority with a new certificate for its key. */
  TestAuthority renewed() {
    return new TestAuthority(folder, name, type, keys, issued.incrementAndGet(), null);
  }

  /** Issues an intermediate CA with a P-256 key. */
  public TestAuthority intermediate(String subject) {
    return new TestAuthority(
        folder,
        new X500Name("CN=" + subject),
        KeyType.P256,
        KeyType.P256.newPair(),
        FIRST_SERIAL,
        this);
  }

  /** Returns an expired certificate for the name and key of another CA, as PEM text. */
  public String expiredCertificateOf(TestAuthority intermediate) {
    Instant past = Instant.now().minus(VALID.multipliedBy(2));
    return pem(sign(intermediate.name, intermediate.keys, true, past, ANYTHING));
  }

  /** The PEM file of its own certificate. */
  public Path root() {
    return write(name.toString() + ".pem", certificate);
  }

  /** The PEM file of a certificate for the same name and key that may issue no others. */
  Path node() {
    return write(name + "-node.pem", sign(name, keys, false, ANYTHING));
  }

  /** An extension that names the certificate of this authority by its serial number. */
  Extensions namingThis() {
    return builder ->
        builder.addExtension(
            Extension.authorityKeyIdentifier,
            false,
            new AuthorityKeyIdentifier(
                new GeneralNames(new GeneralName(name)), certificate.getSerialNumber()));
  }

  /** Its own certificate as PEM text. */
  public String rootPem() {
    return pem(certificate);
  }

  /** Its own certificate as DER. */
  Bytes rootDer() {
    try {
      return Bytes.copyOf(certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("cannot encode a test certificate", e);
    }
  }

  /** Issues a certificate for {@code hosts}, with a new P-256 key. */
  public Issued issue(String subject, String... hosts) {
    return issue(KeyType.P256, subject, hosts);
  }

  /** Issues a certificate for {@code hosts}, with a new key of {@code subjectType}. */
  public Issued issue(KeyType subjectType, String subject, String... hosts) {
    return issue(subjectType, subject, ANYTHING, hosts);
  }

  /** Issues a certificate with {@code extensions} for {@code hosts}. */
  public Issued issue(KeyType subjectType, String subject, Extensions extensions, String... hosts) {
    KeyPair subjectKeys = subjectType.newPair();
    X509Certificate leaf =
        sign(new X500Name("CN=" + subject), subjectKeys, false, extensions, hosts);
    String file = name + "-" + subject + "-" + issued.incrementAndGet();
    try {
      return new Issued(
          write(file + ".crt", leaf),
          write(file + ".key", new JcaPKCS8Generator(subjectKeys.getPrivate(), null)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private X509Certificate sign(
      X500Name subject, KeyPair of, boolean authority, Extensions extensions, String... hosts) {
    return sign(subject, of, authority, Instant.now(), extensions, hosts);
  }

  private X509Certificate sign(
      X500Name subject,
      KeyPair of,
      boolean authority,
      Instant now,
      Extensions extensions,
      String... hosts) {
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            name,
            BigInteger.valueOf(issued.incrementAndGet()),
            Date.from(now.minus(VALID)),
            Date.from(now.plus(VALID)),
            subject,
            of.getPublic());
    try {
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
      if (hosts.length > 0) {
        builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
      }
      extensions.addTo(builder);
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(
                  new JcaContentSignerBuilder(type.signature()).build(keys.getPrivate())));
    } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a test certificate", e);
    }
  }

  private static GeneralNames names(String... hosts) {
    return new GeneralNames(
        Arrays.stream(hosts)
            .map(host ->
                new GeneralName(
                    isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
            .toArray(GeneralName[]::new));
  }

  private static boolean isAddress(String host) {
    return Character.isDigit(host.charAt(0)) || host.contains(":");
  }

  private Path write(String file, Object content) {
    try {
      return Files.writeString(folder.resolve(file), pem(content));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Encodes a certificate or key as a PEM block. */
  static String pem(Object content) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Returns a key usage extension with the given {@link KeyUsage} bits. */
  public static Extensions keyUsage(int bits) {
    return builder -> builder.addExtension(Extension.keyUsage, true, new KeyUsage(bits));
  }
}
