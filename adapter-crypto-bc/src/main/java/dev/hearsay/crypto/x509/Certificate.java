// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.crypto.base.LogText;
import dev.hearsay.crypto.signature.Curve;
import dev.hearsay.crypto.signature.EcdsaSignature;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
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
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.jspecify.annotations.Nullable;

/**
 * A parsed X.509 certificate. All fields are parsed when it is created, so a certificate has no
 * malformed part. Immutable; equal if the encodings are equal.
 *
 * <p>Neither signature nor issuer nor validity period are verified here: see {@link ChainVerifier}.
 */
public final class Certificate {

  private static final Set<String> ECDSA =
      Set.of(
          X9ObjectIdentifiers.ecdsa_with_SHA1.getId(),
          X9ObjectIdentifiers.ecdsa_with_SHA256.getId(),
          X9ObjectIdentifiers.ecdsa_with_SHA384.getId(),
          X9ObjectIdentifiers.ecdsa_with_SHA512.getId());

  /** What Bouncy Castle makes of all forms of a date that Fabric accepts. */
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

  /** Algorithm identifiers are kept as objects, which are much larger than their encoding. */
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
   * Parses a certificate in DER; empty if it is malformed, is followed by other bytes, or exceeds
   * its {@link DerLimit}.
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
      // Bouncy Castle throws various exceptions for malformed input
      return Optional.empty();
    }
  }

  /** Parses the certificate in the first PEM block of {@code text}, whatever the block's type. */
  public static Optional<Certificate> parsePem(Bytes text) {
    return PemBlock.first(text).flatMap(block -> parse(block.content()));
  }

  /** The certificate in DER. */
  public Bytes encoded() {
    return encoded;
  }

  /** The certificate in PEM, formatted as Fabric does. */
  public Bytes pem() {
    return PemBlock.encode(PemBlock.CERTIFICATE, encoded.toArray());
  }

  /** The serial number. */
  public BigInteger serial() {
    return serial;
  }

  /** The name of the issuer, encoded. */
  public Bytes issuer() {
    return issuer;
  }

  /** The name of the subject, encoded. */
  public Bytes subject() {
    return subject;
  }

  /** The last common name of the subject; empty if there is none. */
  public String commonName() {
    return commonName;
  }

  /** The organizational units of the subject, in order and with repetitions. */
  public List<String> organizationalUnits() {
    return organizationalUnits;
  }

  /** The start of the validity period. */
  public Instant notBefore() {
    return notBefore;
  }

  /** The end of the validity period, inclusive. */
  public Instant notAfter() {
    return notAfter;
  }

  /** The certified public key. */
  public SubjectPublicKeyInfo publicKey() {
    return publicKey;
  }

  /** The level from which on a channel admits members with such a key. */
  public ChannelLevel requiredLevel() {
    return publicKey.getAlgorithm().getAlgorithm().equals(EdECObjectIdentifiers.id_Ed25519)
        ? ChannelLevel.V3_0
        : ChannelLevel.V1_4_3;
  }

  /** Whether the basic constraints make it a CA certificate. */
  public boolean isCa() {
    return extensions.ca();
  }

  /** The subject key identifier; empty if there is none. */
  public Optional<Bytes> subjectKeyIdentifier() {
    return Optional.ofNullable(extensions.subjectKeyIdentifier());
  }

  CertificateExtensions extensions() {
    return extensions;
  }

  /** The bytes that the issuer signed: the encoded TBSCertificate. */
  Bytes signedPart() {
    return signedPart;
  }

  AlgorithmIdentifier signatureAlgorithm() {
    return signatureAlgorithm;
  }

  Bytes signature() {
    return signature;
  }

  /** Whether the issuer signed with ECDSA. */
  public boolean isEcdsaSigned() {
    return ECDSA.contains(signatureAlgorithm.getAlgorithm().getId());
  }

  /** Whether the signature is not ECDSA, or canonical DER. S may be high. */
  public boolean hasCanonicalSignature() {
    return !isEcdsaSigned() || EcdsaSignature.parse(signature).isPresent();
  }

  /**
   * This certificate with the low form of its ECDSA signature, which identifies it in policies.
   * Unchanged if the signature is not ECDSA, or the issuer's key is on an unsupported curve.
   */
  public Certificate withLowS(Certificate issuerCertificate) {
    Optional<Curve> curve = Curve.of(issuerCertificate.publicKey());
    if (!isEcdsaSigned() || curve.isEmpty()) {
      return this;
    }
    return EcdsaSignature.parse(signature)
        .filter(parsed -> !curve.get().isLow(parsed.s()))
        .map(parsed -> parsed.low(curve.get()).encode())
        .flatMap(this::withSignature)
        .orElse(this);
  }

  /** This certificate with another signature. */
  public Optional<Certificate> withSignature(Bytes other) {
    List<byte[]> elements = Der.children(encoded.toArray(), Der.SEQUENCE);
    return parse(
        Bytes.wrap(
            Der.constructed(
                Der.SEQUENCE,
                List.of(elements.get(0), elements.get(1), Der.bitString(other.toArray())))));
  }

  /** Whether both certificates are equal except for their signatures. */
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

  /** The common name and the serial number, for logs. */
  @Override
  public String toString() {
    String name = LogText.of(commonName);
    String number = serial.bitLength() <= MAX_PRINTED_SERIAL_BITS ? serial.toString(16) : "…";
    return "'" + name + "' (serial " + number + ")";
  }
}
