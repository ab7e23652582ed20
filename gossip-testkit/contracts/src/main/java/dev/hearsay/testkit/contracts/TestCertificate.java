// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.Asn1.integer;
import static dev.hearsay.testkit.contracts.Asn1.sequence;
import static dev.hearsay.testkit.contracts.Asn1.tagged;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An X.509 certificate (RFC 5280) with its private key. Each {@code with} method returns a copy
 * that differs in one respect and that the issuer has signed again. The contracts encode
 * certificates themselves, so that adapter authors need no cryptography library.
 */
final class TestCertificate {

  static final Instant CA_START = Instant.parse("2020-01-01T00:00:00Z");
  static final Instant MEMBER_START = Instant.parse("2021-01-01T00:00:00Z");
  static final Instant END = Instant.parse("2999-01-01T00:00:00Z");

  static final String SUBJECT_KEY_ID = "2.5.29.14";
  static final String AUTHORITY_KEY_ID = "2.5.29.35";
  static final String SERVER_AUTHENTICATION = "1.3.6.1.5.5.7.3.1";
  static final String CLIENT_AUTHENTICATION = "1.3.6.1.5.5.7.3.2";

  private static final String COMMON_NAME = "2.5.4.3";
  private static final String UNIT = "2.5.4.11";
  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String NAME_CONSTRAINTS = "2.5.29.30";
  private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
  private static final int DNS_NAME = 2;

  private final Content content;

  /** The encoding is kept, because signing the same content again may give another signature. */
  private @Nullable Bytes der;

  /** The fields of a certificate. They change only while a copy is being made. */
  private static final class Content {
    private long serial = new SplittableRandom().nextLong(1, Long.MAX_VALUE);
    private String commonName = "";
    private List<String> units = List.of();
    private Instant notBefore = CA_START;
    private Instant notAfter = END;
    private byte @Nullable [] issuerName;
    private TestKey key;
    private TestKey issuerKey;
    private final Map<String, byte[]> extensions = new TreeMap<>();

    Content(TestKey key, TestKey issuerKey) {
      this.key = key;
      this.issuerKey = issuerKey;
    }

    Content copy() {
      Content copy = new Content(key, issuerKey);
      copy.serial = serial;
      copy.commonName = commonName;
      copy.units = units;
      copy.notBefore = notBefore;
      copy.notAfter = notAfter;
      copy.issuerName = issuerName;
      copy.extensions.putAll(extensions);
      return copy;
    }
  }

  private TestCertificate(Content content) {
    this.content = content;
  }

  /** Creates the self-signed certificate of a root CA. */
  static TestCertificate root(String name, TestKey key) {
    return new TestCertificate(new Content(key, key))
        .withCommonName(name)
        .withCaFlag(true)
        .withCertificateSigning(true)
        .withExtension(SUBJECT_KEY_ID, false, Der.octetString(key.identifier()));
  }

  /** Issues the certificate of an intermediate CA. */
  TestCertificate issueCa(String name, TestKey key) {
    return root(name, key).withIssuer(this);
  }

  /** Issues the certificate of a member. */
  TestCertificate issue(String name, TestKey key) {
    return new TestCertificate(new Content(key, key))
        .withCommonName(name)
        .withValidity(MEMBER_START, END)
        .withCaFlag(false)
        .withCertificateSigning(false)
        .withIssuer(this);
  }

  // ---- changes that the issuer signs

  private TestCertificate with(Consumer<Content> change) {
    Content copy = content.copy();
    change.accept(copy);
    return new TestCertificate(copy);
  }

  TestCertificate withSerial(long serial) {
    return with(copy -> copy.serial = serial);
  }

  TestCertificate withKey(TestKey key) {
    return with(copy -> copy.key = key);
  }

  TestCertificate withCommonName(String name) {
    return with(copy -> copy.commonName = name);
  }

  /** Sets the organizational units. Units that are joined by {@code +} share an RDN. */
  TestCertificate withUnits(String... units) {
    return with(copy -> copy.units = List.of(units));
  }

  TestCertificate withValidity(Instant notBefore, Instant notAfter) {
    return with(copy -> {
      copy.notBefore = notBefore;
      copy.notAfter = notAfter;
    });
  }

  TestCertificate withIssuer(TestCertificate issuer) {
    return withIssuerName(issuer)
        .withIssuerKey(issuer.key())
        .withExtension(AUTHORITY_KEY_ID, false, issuer.authorityKeyId());
  }

  /** Names another issuer, but keeps the key that signs the certificate. */
  TestCertificate withIssuerName(TestCertificate issuer) {
    return with(copy -> copy.issuerName = issuer.subject());
  }

  /** Signs with another key, but keeps the issuer's name and key identifier. */
  TestCertificate withIssuerKey(TestKey key) {
    return with(copy -> copy.issuerKey = key);
  }

  TestCertificate withCaFlag(boolean isCa) {
    return withExtension(BASIC_CONSTRAINTS, true, isCa ? sequence(Asn1.TRUE) : sequence());
  }

  TestCertificate withMaxPathLength(int intermediates) {
    return withExtension(BASIC_CONSTRAINTS, true, sequence(Asn1.TRUE, integer(intermediates)));
  }

  /** Sets the key usage to digital signatures, with or without signing certificates and CRLs. */
  TestCertificate withCertificateSigning(boolean allowed) {
    return withExtension(KEY_USAGE, true, Bytes.hex(allowed ? "03020186" : "03020780").toArray());
  }

  TestCertificate withExtendedKeyUsage(String... purposes) {
    byte[][] identifiers = Stream.of(purposes).map(Asn1::identifier).toArray(byte[][]::new);
    return withExtension(EXTENDED_KEY_USAGE, false, sequence(identifiers));
  }

  TestCertificate withDnsNames(String... names) {
    return withAlternativeNames(
        Stream.of(names).map(TestCertificate::dnsName).toArray(byte[][]::new));
  }

  /** Sets the alternative names, each of which is an encoded {@code GeneralName}. */
  TestCertificate withAlternativeNames(byte[]... names) {
    return withExtension(ALTERNATIVE_NAMES, false, sequence(names));
  }

  /** Allows a CA to issue only DNS names in {@code permitted} that are not in {@code excluded}. */
  TestCertificate withNameConstraints(String permitted, String... excluded) {
    return withExtension(
        NAME_CONSTRAINTS, true, sequence(subtrees(0, permitted), subtrees(1, excluded)));
  }

  private static byte[] subtrees(int tag, String... names) {
    return tagged(
        tag, Stream.of(names).map(name -> sequence(dnsName(name))).toArray(byte[][]::new));
  }

  TestCertificate withExtension(String identifier, boolean critical, byte[] value) {
    return with(copy -> copy.extensions.put(identifier, extension(identifier, critical, value)));
  }

  TestCertificate withoutExtension(String identifier) {
    return with(copy -> copy.extensions.remove(identifier));
  }

  TestCertificate withoutExtensions() {
    return with(copy -> copy.extensions.clear());
  }

  // ---- changes that anyone can make

  /** Replaces the issuer's signature. */
  TestCertificate withSignature(Bytes signature) {
    return withEncoding(encode(content.issuerKey.algorithm().identifier(), signature));
  }

  /** Replaces the identifier of the signature algorithm outside the signed part. */
  TestCertificate withUnsignedAlgorithm(byte[] identifier) {
    return withEncoding(encode(identifier, signature()));
  }

  TestCertificate withEncoding(Bytes encoding) {
    TestCertificate copy = new TestCertificate(content);
    copy.der = encoding;
    return copy;
  }

  /** Returns the same certificate with the other correct form of its ECDSA signature. */
  TestCertificate withOtherS() {
    return withSignature(content.issuerKey.withOtherS(signature()));
  }

  // ---- fields and encodings

  TestKey key() {
    return content.key;
  }

  long serial() {
    return content.serial;
  }

  Instant notAfter() {
    return content.notAfter;
  }

  byte[] subject() {
    List<byte[]> rdns = new ArrayList<>();
    for (String units : content.units) {
      rdns.add(Asn1.set(Stream.of(units.split("\\+", -1)).map(unit -> attribute(UNIT, unit))));
    }
    rdns.add(Asn1.set(Stream.of(attribute(COMMON_NAME, content.commonName))));
    return Der.constructed(Der.SEQUENCE, rdns);
  }

  /** Returns the extension value by which certificates and CRLs refer to this CA's key. */
  byte[] authorityKeyId() {
    return sequence(Asn1.implicit(0, content.key.identifier()));
  }

  Bytes signature() {
    Bytes bits = Der.fields(der(), Der.SEQUENCE).getLast();
    byte[] padded = Der.content(bits.toArray(), Der.BIT_STRING).orElseThrow();
    return Bytes.wrap(padded, 1, padded.length - 1);
  }

  synchronized Bytes der() {
    if (der == null) {
      der = sign(signedPart(), content.issuerKey);
    }
    return der;
  }

  Bytes pem() {
    return PemBlock.encode(PemBlock.CERTIFICATE, der().toArray());
  }

  private byte[] signedPart() {
    byte[][] extensions = content.extensions.values().toArray(byte[][]::new);
    return sequence(
        tagged(0, integer(2)),
        integer(content.serial),
        content.issuerKey.algorithm().identifier(),
        Objects.requireNonNullElseGet(content.issuerName, this::subject),
        sequence(Asn1.time(content.notBefore), Asn1.time(content.notAfter)),
        subject(),
        content.key.pair().getPublic().getEncoded(),
        extensions.length == 0 ? new byte[0] : tagged(3, sequence(extensions)));
  }

  private Bytes encode(byte[] algorithm, Bytes signature) {
    return Bytes.wrap(sequence(signedPart(), algorithm, Der.bitString(signature.toArray())));
  }

  /** Adds the issuer's signature to the content of a certificate or CRL. */
  static Bytes sign(byte[] signedPart, TestKey issuer) {
    byte[] signature = issuer.sign(Bytes.wrap(signedPart)).toArray();
    return Bytes.wrap(
        sequence(signedPart, issuer.algorithm().identifier(), Der.bitString(signature)));
  }

  /** Encodes an extension of a certificate or CRL. */
  static byte[] extension(String identifier, boolean critical, byte[] value) {
    return sequence(
        Asn1.identifier(identifier), critical ? Asn1.TRUE : new byte[0], Der.octetString(value));
  }

  private static byte[] attribute(String type, String value) {
    return sequence(Asn1.identifier(type), Asn1.text(value));
  }

  private static byte[] dnsName(String name) {
    return Asn1.implicit(DNS_NAME, Bytes.utf8(name).toArray());
  }
}
