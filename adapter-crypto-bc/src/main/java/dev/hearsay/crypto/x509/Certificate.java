// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.crypto.signature.Curve;
import dev.hearsay.crypto.signature.EcdsaSignature;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.DerLimit;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;

/**
 * A parsed X.509 certificate. All fields are parsed up front, so an instance never has a malformed
 * part. Instances are immutable, and are equal if their encodings are equal.
 *
 * <p>This class does not verify the signature, issuer or validity period; see {@link
 * ChainVerifier}.
 */
public final class Certificate {

  private static final Set<String> ECDSA =
      Set.of(
          X9ObjectIdentifiers.ecdsa_with_SHA1.getId(),
          X9ObjectIdentifiers.ecdsa_with_SHA256.getId(),
          X9ObjectIdentifiers.ecdsa_with_SHA384.getId(),
          X9ObjectIdentifiers.ecdsa_with_SHA512.getId());

  /**
   * The date format. Bouncy Castle converts all the date formats that Fabric accepts to this one.
   */
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuuMMddHHmmss'GMT'XXX", Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private static final int MAX_PRINTED_SERIAL_BITS = 256;

  private final Bytes encoded;
  private final Bytes signedPart;
  private final AlgorithmIdentifier signatureAlgorithm;
  private final Bytes signature;
  private final BigInteger serial;
  private final Bytes issuer;
  private final Bytes subject;
  private final String commonName;
  private final List<String> organizationalUnits;
  private final Instant notBefore;
  private final Instant notAfter;
  private final SubjectPublicKeyInfo publicKey;
  private final CertificateExtensions extensions;

  /** Parses the three elements of the DER sequence {@code encoded}. */
  private Certificate(Bytes encoded, List<Bytes> elements) throws IOException {
    TBSCertificate tbs = TBSCertificate.getInstance(elements.get(0).toArray());
    this.encoded = encoded;
    this.signedPart = elements.get(0);
    this.signatureAlgorithm = AlgorithmIdentifier.getInstance(elements.get(1).toArray());
    requireSmall(signatureAlgorithm);
    if (!signatureAlgorithm.equals(tbs.getSignature())) {
      throw new IOException("two different signature algorithms");
    }
    this.signature = Bytes.wrap(ASN1BitString.getInstance(elements.get(2).toArray()).getOctets());
    this.serial = tbs.getSerialNumber().getValue();
    this.issuer = Bytes.wrap(tbs.getIssuer().getEncoded());
    this.subject = Bytes.wrap(tbs.getSubject().getEncoded());
    this.commonName = attributes(tbs.getSubject(), BCStyle.CN).reduce("", (first, last) -> last);
    this.organizationalUnits = attributes(tbs.getSubject(), BCStyle.OU).toList();
    this.notBefore = instant(tbs.getStartDate());
    this.notAfter = instant(tbs.getEndDate());
    this.publicKey = tbs.getSubjectPublicKeyInfo();
    if (publicKey.getPublicKeyData().getPadBits() != 0) {
      throw new IOException("the public key is not a whole number of bytes");
    }
    requireSmall(publicKey.getAlgorithm());
    this.extensions = CertificateExtensions.of(tbs.getExtensions());
  }

  /**
   * Limits the size of an algorithm identifier, because the identifier is kept as a parsed object,
   * which takes much more memory than its encoding.
   */
  static void requireSmall(AlgorithmIdentifier algorithm) throws IOException {
    if (!DerLimit.ALGORITHM.allows(Bytes.wrap(algorithm.getEncoded()))) {
      throw new IOException("an algorithm has too many parameters");
    }
  }

  private static Instant instant(Time date) {
    return OffsetDateTime.parse(date.getTime(), DATE).toInstant();
  }

  private static Stream<String> attributes(X500Name name, ASN1ObjectIdentifier type) {
    return Arrays.stream(name.getRDNs())
        .flatMap(rdn -> Arrays.stream(rdn.getTypesAndValues()))
        .filter(attribute -> attribute.getType().equals(type))
        .map(AttributeTypeAndValue::getValue)
        .map(value -> ((ASN1String) value).getString());
  }

  /**
   * Parses a DER-encoded certificate. Returns empty if it is malformed, has trailing bytes or
   * exceeds its {@link DerLimit}.
   */
  public static Optional<Certificate> parse(Bytes der) {
    if (!DerLimit.SINGLE.allows(der)) {
      return Optional.empty();
    }
    try {
      Bytes encoded = der.compact();
      List<Bytes> elements = Der.fields(encoded, Der.SEQUENCE);
      return elements.size() == 3
          ? Optional.of(new Certificate(encoded, elements))
          : Optional.empty();
    } catch (IOException | RuntimeException malformed) {
      // Bouncy Castle throws a variety of exceptions for malformed input.
      return Optional.empty();
    }
  }

  /**
   * Parses the certificate in the first PEM block of {@code text}, regardless of the block's type.
   */
  public static Optional<Certificate> parsePem(Bytes text) {
    return PemBlock.first(text).flatMap(block -> parse(block.content()));
  }

  /** Returns the DER encoding. */
  public Bytes encoded() {
    return encoded;
  }

  /** Returns the PEM encoding, formatted the way Fabric formats it. */
  public Bytes pem() {
    return PemBlock.encode(PemBlock.CERTIFICATE, encoded.toArray());
  }

  /** Returns the serial number. */
  public BigInteger serial() {
    return serial;
  }

  /** Returns the encoded issuer name. */
  public Bytes issuer() {
    return issuer;
  }

  /** Returns the encoded subject name. */
  public Bytes subject() {
    return subject;
  }

  /** Returns the subject's last common name, or an empty string if it has none. */
  public String commonName() {
    return commonName;
  }

  /** Returns the subject's organizational units in order, including duplicates. */
  public List<String> organizationalUnits() {
    return organizationalUnits;
  }

  /** Returns the start of the validity period. */
  public Instant notBefore() {
    return notBefore;
  }

  /** Returns the end of the validity period (inclusive). */
  public Instant notAfter() {
    return notAfter;
  }

  /** Returns the subject's public key. */
  public SubjectPublicKeyInfo publicKey() {
    return publicKey;
  }

  /**
   * Returns the minimum capability level at which a channel admits members with this type of key.
   */
  public ChannelLevel requiredLevel() {
    return publicKey.getAlgorithm().getAlgorithm().equals(EdECObjectIdentifiers.id_Ed25519)
        ? ChannelLevel.V3_0
        : ChannelLevel.V1_4_3;
  }

  /** Returns whether the basic constraints mark this as a CA certificate. */
  public boolean isCa() {
    return extensions.ca();
  }

  /** Returns the subject key identifier, or empty if there is none. */
  public Optional<Bytes> subjectKeyIdentifier() {
    return Optional.ofNullable(extensions.subjectKeyIdentifier());
  }

  /** Returns the subject alternative names. */
  public List<GeneralName> alternativeNames() {
    return extensions.alternativeNames();
  }

  CertificateExtensions extensions() {
    return extensions;
  }

  /** Returns the encoded TBSCertificate, which is the part that the issuer signed. */
  Bytes signedPart() {
    return signedPart;
  }

  AlgorithmIdentifier signatureAlgorithm() {
    return signatureAlgorithm;
  }

  Bytes signature() {
    return signature;
  }

  /** Returns whether the issuer signed with ECDSA. */
  public boolean isEcdsaSigned() {
    return ECDSA.contains(signatureAlgorithm.getAlgorithm().getId());
  }

  /**
   * Returns true unless the signature is an ECDSA signature that is not encoded as canonical DER. A
   * high S value is allowed.
   */
  public boolean hasCanonicalSignature() {
    return !isEcdsaSigned() || EcdsaSignature.parse(signature).isPresent();
  }

  /**
   * Returns this certificate with its ECDSA signature normalized to low S. Policies identify a
   * certificate by this normalized form. The certificate is returned unchanged if the signature is
   * not ECDSA or the issuer's key is on an unsupported curve.
   */
  public Certificate withLowS(Certificate issuerCertificate) {
    Optional<Curve> curve = Curve.of(issuerCertificate.publicKey());
    if (!isEcdsaSigned() || curve.isEmpty()) {
      return this;
    }
    return EcdsaSignature.parse(signature)
        .filter(parsed -> !parsed.isLow(curve.get().order()))
        .map(parsed -> parsed.low(curve.get().order()).encode())
        .flatMap(this::withSignature)
        .orElse(this);
  }

  /** Returns a copy of this certificate with the given signature. */
  public Optional<Certificate> withSignature(Bytes other) {
    List<byte[]> elements = Der.children(encoded.toArray(), Der.SEQUENCE);
    return parse(
        Bytes.wrap(
            Der.constructed(
                Der.SEQUENCE,
                List.of(elements.get(0), elements.get(1), Der.bitString(other.toArray())))));
  }

  /** Returns whether the two certificates are equal except for their signatures. */
  public boolean equalsExceptSignature(Certificate other) {
    return signedPart.equals(other.signedPart);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Certificate that && encoded.equals(that.encoded);
  }

  @Override
  public int hashCode() {
    return encoded.hashCode();
  }

  /** Returns the issuer's common name, for use in logs. */
  String issuerName() {
    try {
      X500Name name = X500Name.getInstance(issuer.toArray());
      return PrintableText.name(attributes(name, BCStyle.CN).findFirst().orElse("unnamed"));
    } catch (RuntimeException malformed) {
      return "?";
    }
  }

  /** Returns the common name, or else the first DNS name or URI, for use in logs. */
  public String name() {
    return PrintableText.name(
        !commonName.isEmpty()
            ? commonName
            : alternativeNames().stream()
                .map(GeneralName::getName)
                .filter(ASN1String.class::isInstance)
                .map(name -> ((ASN1String) name).getString())
                .findFirst()
                .orElse("unnamed"));
  }

  /** Returns the name and the serial number, for use in logs. */
  @Override
  public String toString() {
    String number = serial.bitLength() <= MAX_PRINTED_SERIAL_BITS ? serial.toString(16) : "…";
    return "'" + name() + "' (serial " + number + ")";
  }
}
