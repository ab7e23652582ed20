// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.fixture.FabricCryptoVectors;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.CertificateRequest;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.Curve;
import dev.hearsay.crypto.signature.EcdsaSignature;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CertificateTest {

  private final TestOrg org = new TestOrg("Org1MSP");
  private final Certificate peer =
      org.root().issue(org.member("peer0", Role.PEER).withUnits(List.of("peer", "lab", "peer")));

  @Test
  void certificateHasTheRequestedContent() {
    assertThat(peer.commonName()).isEqualTo("peer0");
    assertThat(peer.organizationalUnits()).containsExactly("peer", "lab", "peer");
    assertThat(peer.notBefore()).isEqualTo(TestOrg.BEGIN);
    assertThat(peer.notAfter()).isEqualTo(TestOrg.END);
    assertThat(peer.issuer()).isEqualTo(org.root().certificate().subject());
    assertThat(peer.isCa()).isFalse();
    assertThat(org.root().certificate().isCa()).isTrue();
    assertThat(org.root().certificate().subjectKeyIdentifier()).isPresent();
    assertThat(peer.isEcdsaSigned()).isTrue();
    assertThat(peer.hasCanonicalSignature()).isTrue();
  }

  /** From 2050 on, certificates have another form of dates. */
  @ParameterizedTest
  @ValueSource(strings = {"2049-12-31T23:59:59Z", "2050-01-01T00:00:00Z", "9999-12-31T23:59:59Z"})
  void certificateMayEndInAnyCentury(Instant end) {
    SubjectPublicKeyInfo key = org.root().certificate().publicKey();

    Certificate lasting =
        org.root().issue(CertificateRequest.member("a", Role.PEER, key, TestOrg.BEGIN, end));

    assertThat(lasting.notAfter()).isEqualTo(end);
  }

  @Test
  void certificateWithAnImpossibleDateIsMalformed() {
    Bytes date = Bytes.utf8("260101000000Z");
    Bytes impossible = Bytes.utf8("261301000000Z");

    String changed = peer.encoded().toHex().replace(date.toHex(), impossible.toHex());

    assertThat(Certificate.parse(Bytes.hex(changed))).isEmpty();
  }

  @Test
  void certificateIsParsedFromItsPem() {
    assertThat(Certificate.parsePem(peer.pem())).contains(peer);
    assertThat(peer.toString()).startsWith("'peer0' (serial ");
  }

  @Test
  void bytesAfterACertificateAreRejected() {
    assertThat(Certificate.parse(Bytes.hex(peer.encoded().toHex() + "00"))).isEmpty();
    assertThat(Certificate.parse(peer.encoded().slice(0, peer.encoded().length() - 1))).isEmpty();
  }

  @Test
  void damagedCertificateNeverCausesAnException() {
    Random random = new Random(5);
    byte[] good =
        ParsedIdentity.parse(FabricCryptoVectors.identity("peer0.org1"))
            .orElseThrow()
            .idBytes()
            .toArray();
    byte[] der = PemBlock.first(Bytes.wrap(good)).orElseThrow().content().toArray();
    for (int i = 0; i < 5_000; i++) {
      byte[] bad = der.clone();
      bad[random.nextInt(bad.length)] = (byte) random.nextInt();
      bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
      assertThat(Certificate.parse(Bytes.wrap(bad))).isNotNull();
    }
  }

  @Test
  void deeplyNestedCertificateIsRejected() {
    byte[] nested = Der.constructed(Der.SEQUENCE, List.of());
    while (nested.length < 8 << 10) {
      nested = Der.constructed(Der.SEQUENCE, List.of(nested));
    }
    List<byte[]> parts = Der.children(peer.encoded().toArray(), Der.SEQUENCE);
    for (int i = 0; i < 3; i++) {
      List<byte[]> bad = new ArrayList<>(parts);
      bad.set(i, nested);
      assertThat(Certificate.parse(Bytes.wrap(Der.constructed(Der.SEQUENCE, bad)))).isEmpty();
    }
    List<byte[]> body = Der.children(parts.getFirst(), Der.SEQUENCE);
    for (int i = 0; i < body.size(); i++) {
      List<byte[]> bad = new ArrayList<>(body);
      bad.set(i, nested);
      List<byte[]> whole = new ArrayList<>(parts);
      whole.set(0, Der.constructed(Der.SEQUENCE, bad));
      assertThat(Certificate.parse(Bytes.wrap(Der.constructed(Der.SEQUENCE, whole)))).isEmpty();
    }
  }

  @Test
  void withLowSChangesOnlyTheSignature() {
    EcdsaSignature low = EcdsaSignature.parse(peer.signature()).orElseThrow();
    EcdsaSignature high = new EcdsaSignature(low.r(), Curve.P256.order().subtract(low.s()));
    Certificate respelled = peer.withSignature(high.encode()).orElseThrow();
    assertThat(respelled).isNotEqualTo(peer);
    assertThat(respelled.equalsExceptSignature(peer)).isTrue();
    assertThat(respelled.withLowS(org.root().certificate())).isEqualTo(peer);
    assertThat(peer.withLowS(org.root().certificate())).isEqualTo(peer);
  }

  @Test
  void signatureWithTrailingByteIsNotCanonical() {
    Bytes padded = Bytes.hex(peer.signature().toHex() + "00");
    assertThat(peer.withSignature(padded).orElseThrow().hasCanonicalSignature()).isFalse();
  }
}
