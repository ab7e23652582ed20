// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import static dev.hearsay.crypto.fixture.TestOrg.BEGIN;
import static dev.hearsay.crypto.fixture.TestOrg.END;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.x509.Certificate;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class CertificateRequestTest {

  static Stream<SignatureAlgorithm> algorithms() {
    return Stream.of(
        new MlDsa().algorithm(),
        Sm2.withUserId(""),
        KeyAlgorithm.P256.algorithm(),
        KeyAlgorithm.ED25519.algorithm());
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void signatureKeysAreCertifiedForSignaturesOnly(SignatureAlgorithm algorithm) throws IOException {
    TestOrg org = new TestOrg("Org1MSP", algorithm);
    SubjectPublicKeyInfo key = KeyPairs.publicKey(org.keys());
    Certificate member = org.root().issue(org.member("peer", Role.PEER));
    Certificate tls =
        org.root().issue(CertificateRequest.tls("peer", List.of("peer"), key, BEGIN, END));

    assertThat(usage(org.root().certificate()))
        .isEqualTo(
            new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign | KeyUsage.cRLSign));
    assertThat(usage(member)).isEqualTo(new KeyUsage(KeyUsage.digitalSignature));
    assertThat(usage(tls)).isEqualTo(new KeyUsage(KeyUsage.digitalSignature));
  }

  @Test
  void ipv4MappedAddressIsWrittenAsAnIpv4Address() {
    TestOrg org = new TestOrg("Org1MSP");
    List<String> hosts = List.of("::ffff:127.0.0.1", "127.0.0.1", "::1");

    Certificate tls =
        org.root()
            .issue(
                CertificateRequest.tls("peer", hosts, KeyPairs.publicKey(org.keys()), BEGIN, END));

    assertThat(tls.alternativeNames())
        .containsExactly(
            new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
            new GeneralName(GeneralName.iPAddress, "::1"));
  }

  private static KeyUsage usage(Certificate certificate) throws IOException {
    return KeyUsage.fromExtensions(
        new X509CertificateHolder(certificate.encoded().toArray()).getExtensions());
  }
}
