// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.SampleMsp.nested;
import static dev.hearsay.bootstrap.fuzz.SampleMsp.nestedBer;
import static dev.hearsay.bootstrap.fuzz.SampleMsp.repeated;
import static dev.hearsay.bootstrap.fuzz.SampleMsp.sequence;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspConfigYaml;
import dev.hearsay.crypto.msp.MspConfiguration;
import dev.hearsay.crypto.msp.MspPart;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.RevocationList;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The most expensive identities, signatures, CRLs, and key and certificate files. */
@Tag("slow")
class CertificateAllocationTest {
  /** The fixed amount pays for the ASN.1 values that one certificate may have. */
  private static final AllocationLimit LIMIT = new AllocationLimit(12, 3 << 20);

  /** The YAML library creates short-lived objects for every line and word. */
  private static final AllocationLimit YAML = new AllocationLimit(200, 6 << 20);

  /** The JDK's parser for TLS, or Bouncy Castle, for many small certificates one after another. */
  private static final AllocationLimit MANY_CERTIFICATES = new AllocationLimit(100, 0);

  private static final int LARGE = 1 << 20;
  private static final int LARGEST_YAML = 256 << 10;
  private static final int ALTERNATIVE_NAMES = 17;
  private static final int NAME_CONSTRAINTS = 30;
  private static final SampleMsp MSP = new SampleMsp();

  private static byte[] hex(String digits) {
    return Bytes.hex(digits).toArray();
  }

  private static byte[] name(byte[] value) {
    return sequence(Der.constructed(0x31, List.of(sequence(hex("060355040a"), value))));
  }

  private static byte[] descendingSet(int size) {
    return Der.constructed(
        0x31,
        IntStream.range(0, size)
            .mapToObj(i -> Der.integer(BigInteger.valueOf(30_000 - i)))
            .toList());
  }

  private static byte[] nestedSets(int depth) {
    byte[] value = Der.octetString(new byte[60_000]);
    for (int level = 0; level < depth; level++) {
      value = Der.constructed(0x31, List.of(value, hex("0101ff"), hex("010100")));
    }
    return value;
  }

  static Stream<Arguments> certificates() {
    byte[] ecdsa = hex("06082a8648ce3d040302");
    byte[] key = MSP.certificate.publicKey().getPublicKeyData().getOctets();
    byte[] p256 = hex("301306072a8648ce3d020106082a8648ce3d030107");
    byte[] unaligned = Der.bitString(key);
    unaligned[2] = 1;
    return Stream.of(
        argumentSet("flat", repeated(Der.SEQUENCE, 34_000, "3000")),
        argumentSet("nested", nested(5_000)),
        argumentSet("nested BER", nestedBer(17_000)),
        argumentSet("length beyond the data", hex("30847ffffff004847fffffe0")),
        argumentSet("nested name", MSP.withField(SampleMsp.SUBJECT, name(nested(5_000)))),
        argumentSet(
            "long name",
            MSP.withField(
                SampleMsp.SUBJECT, repeated(Der.SEQUENCE, 6_000, "310930070603550403" + "0c00"))),
        argumentSet(
            "name at the limit",
            MSP.withField(SampleMsp.ISSUER, name(repeated(Der.SEQUENCE, 1_950, "3000")))),
        argumentSet("unsorted set", MSP.withField(SampleMsp.ISSUER, name(descendingSet(1_900)))),
        argumentSet("nested sets in a name", MSP.withField(SampleMsp.ISSUER, name(nestedSets(17)))),
        argumentSet(
            "nested sets in a key",
            MSP.withField(
                SampleMsp.PUBLIC_KEY,
                sequence(sequence(ecdsa, nestedSets(17)), Der.bitString(key)))),
        argumentSet(
            "many parameters",
            MSP.withField(
                SampleMsp.SIGNATURE_ALGORITHM,
                sequence(ecdsa, repeated(Der.SEQUENCE, 950, "3000")))),
        argumentSet(
            "nested key",
            MSP.withField(SampleMsp.PUBLIC_KEY, sequence(p256, Der.bitString(nestedBer(17_000))))),
        argumentSet(
            "key with unused bits", MSP.withField(SampleMsp.PUBLIC_KEY, sequence(p256, unaligned))),
        argumentSet("nested extension", MSP.withExtension(ALTERNATIVE_NAMES, nestedBer(17_000))),
        argumentSet(
            "many names",
            MSP.withExtension(ALTERNATIVE_NAMES, repeated(Der.SEQUENCE, 22_000, "820161"))),
        argumentSet(
            "names at the limit",
            MSP.withExtension(ALTERNATIVE_NAMES, repeated(Der.SEQUENCE, 1_950, "820161"))),
        argumentSet(
            "many constraints",
            MSP.withExtension(NAME_CONSTRAINTS, sequence(repeated(0xa1, 13_000, "3003820161")))),
        argumentSet(
            "long serial number", MSP.withField(1, Der.integer(BigInteger.ONE.shiftLeft(500_000)))),
        argumentSet("padding", MSP.withExtension(99, Der.octetString(new byte[68_000]))),
        argumentSet("nested signature", MSP.withSignature(nestedBer(17_000))),
        argumentSet("flat signature", MSP.withSignature(repeated(Der.SEQUENCE, 34_000, "3000"))));
  }

  @ParameterizedTest
  @MethodSource("certificates")
  void hostileCertificateIsRejectedCheaply(byte[] certificate, TestInfo test) {
    PeerIdentity identity = SampleMsp.identity(certificate);
    Bytes pem = SampleMsp.pem(certificate);
    MspConfiguration configuration = MSP.with(List.of(pem), List.of());
    String shape = test.getDisplayName();

    LIMIT.check(
        "identity " + shape,
        pem.length(),
        () ->
            assertThat(MSP.crypto.service().validate(identity))
                .isInstanceOfSatisfying(
                    IdentityVerdict.Refused.class,
                    refused -> assertThat(refused.detail()).hasSizeLessThan(300)));
    LIMIT.check("CA " + shape, pem.length(), () -> assertInvalid(configuration));
    LIMIT.check("TLS " + shape, pem.length(), () -> KeyFileFuzzTest.certificates(pem));
    LIMIT.check("CRL " + shape, pem.length(), () -> RevocationList.parse(pem));
  }

  private static void assertInvalid(MspConfiguration configuration) {
    assertThatThrownBy(() -> Msp.of(configuration, SampleMsp.PROVIDER))
        .isInstanceOf(CryptoConfigurationException.class);
  }

  @Test
  void manyDenseCertificatesCostAConstantFactor() {
    Bytes pem =
        SampleMsp.pem(MSP.withField(SampleMsp.ISSUER, name(repeated(Der.SEQUENCE, 1_950, "3000"))));
    Bytes names =
        SampleMsp.pem(
            MSP.withExtension(ALTERNATIVE_NAMES, repeated(Der.SEQUENCE, 1_950, "820161")));
    MspConfiguration configuration = MSP.with(Collections.nCopies(100, pem), List.of());
    Bytes file = Bytes.utf8(names.toUtf8().repeat(100));

    MANY_CERTIFICATES.check("many CAs", 100L * pem.length(), () -> assertInvalid(configuration));
    MANY_CERTIFICATES.check(
        "many TLS CAs", file.length(), () -> assertThat(TlsFileReader.parse(file)).hasSize(100));
  }

  @Test
  void signatureOfAnySizeIsRejectedWithoutACopy() {
    Bytes signature = Bytes.wrap(repeated(Der.SEQUENCE, LARGE, "3000"));
    MessageCryptoService crypto = MSP.crypto.service();
    new AllocationLimit(0, 64 << 10)
        .check(
            "signature",
            signature.length(),
            () -> assertThat(crypto.verify(crypto.self(), signature, Bytes.EMPTY)).isFalse());
  }

  @Test
  void crlMayHaveManyEntries() {
    Bytes crl = MSP.crl(20_000);
    new AllocationLimit(32, 0)
        .check(
            "CRL with many entries",
            crl.length(),
            () ->
                assertThat(
                        RevocationList.parse(crl).orElseThrow().revokes(BigInteger.valueOf(19_999)))
                    .isTrue());
  }

  static Stream<Arguments> files() {
    String begin = "-----BEGIN PRIVATE KEY-----\n";
    String end = "-----END PRIVATE KEY-----\n";
    byte[] algorithm = Der.children(MSP.privateKey.toArray(), Der.SEQUENCE).get(1);
    Function<byte[], String> key =
        content ->
            PemBlock.encode(
                    "PRIVATE KEY", sequence(hex("020100"), algorithm, Der.octetString(content)))
                .toUtf8();
    return Stream.of(
        argumentSet("empty lines", begin + "\n".repeat(LARGE) + end),
        argumentSet("short lines", begin + "A\n".repeat(LARGE / 2) + end),
        argumentSet("header lines", begin + ":\n".repeat(LARGE / 2) + end),
        argumentSet("BEGIN lines", "-----BEGIN -----\n".repeat(LARGE / 17)),
        argumentSet("damaged blocks", "-----BEGIN -----\n?\n-----END -----\n".repeat(LARGE / 34)),
        argumentSet("tiny blocks", "-----BEGIN -----\nMAAA\n-----END -----\n".repeat(10_000)),
        argumentSet("long type", "-----BEGIN " + "A".repeat(LARGE) + "-----\n-----END -----\n"),
        argumentSet("flat key", key.apply(repeated(Der.SEQUENCE, LARGE / 2, "3000"))),
        argumentSet("flat key at the limit", key.apply(repeated(Der.SEQUENCE, 16_000, "3000"))),
        argumentSet("nested key", key.apply(nestedBer(8_000))),
        argumentSet("nested certificate", SampleMsp.pem(nestedBer(LARGE / 4)).toUtf8()),
        argumentSet(
            "PEM in PEM", SampleMsp.pem(SampleMsp.pem(nestedBer(LARGE / 8)).toArray()).toUtf8()));
  }

  @ParameterizedTest
  @MethodSource("files")
  void hostileFileIsReadCheaply(String text, TestInfo test) {
    Bytes file = Bytes.utf8(text);
    String shape = test.getDisplayName();
    LIMIT.check(
        "PEM " + shape, file.length(), () -> assertThat(Certificate.parsePem(file)).isEmpty());
    LIMIT.check("TLS " + shape, file.length(), () -> KeyFileFuzzTest.certificates(file));
    LIMIT.check("key " + shape, file.length(), () -> KeyFileFuzzTest.key(file));
  }

  static Stream<Arguments> configYamls() {
    String aliases =
        IntStream.range(1, 16)
            .mapToObj(i -> "&a%s [*a%s, *a%2$s, *a%2$s]".formatted(i, i - 1))
            .collect(Collectors.joining(", ", "[&a0 [x, x, x], ", "]"));
    return Stream.of(
        argumentSet("aliases in a value", "NodeOUs: {Enable: " + aliases + "}"),
        argumentSet("aliases in a key", "? " + aliases + "\n: x"),
        argumentSet("recursive alias", "NodeOUs: {Enable: &a [[*a]]}"),
        argumentSet("nested", "[".repeat(LARGEST_YAML)),
        argumentSet("flat", "[" + "a,".repeat(LARGEST_YAML / 2 - 1) + "]"),
        argumentSet("flat at the limit", "[" + "a,".repeat(2_000) + "]"),
        argumentSet("long number", "1".repeat(LARGEST_YAML)),
        argumentSet("long comment", "#".repeat(LARGEST_YAML - 2) + "\nx"),
        argumentSet("empty lines", "\n".repeat(LARGEST_YAML - 1) + "x"),
        argumentSet("many words", "a ".repeat(LARGEST_YAML / 2)),
        argumentSet("wrong tag", "NodeOUs: !!int x"),
        argumentSet("too large", " ".repeat(LARGEST_YAML + 1)));
  }

  @ParameterizedTest
  @MethodSource("configYamls")
  void hostileConfigYamlIsRejectedCheaply(String text, TestInfo test) {
    MspPart file = new MspPart("config.yaml", Bytes.utf8(text));
    YAML.check(
        "config.yaml " + test.getDisplayName(),
        text.length(),
        () ->
            assertThatThrownBy(
                    () -> MspConfigYaml.parse(file, path -> MspPart.NONE, path -> MspPart.NONE))
                .isInstanceOf(CryptoConfigurationException.class));
  }
}
