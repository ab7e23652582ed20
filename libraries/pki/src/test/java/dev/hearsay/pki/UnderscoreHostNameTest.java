// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnderscoreHostNameTest {

  private static TestAuthority authority;

  @BeforeAll
  static void createAuthority(@TempDir Path folder) {
    authority = new TestAuthority(folder, "authority");
  }

  private static X509Certificate certificate(String... hosts) {
    return TlsFileReader.certificates(authority.issue("peer0_org1", hosts).certificate())
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "peer0_org1, peer0_org1",
    "peer0_org1, PEER0_Org1",
    "peer0_org1.example.com, *.example.com",
    "peer0.org_1, *.org_1"
  })
  void certificateIsForTheNameItHas(String host, String name) throws CertificateException {
    UnderscoreHostName.verify(host, certificate("other", name));
  }

  @ParameterizedTest
  @CsvSource({
    "peer0_org1, peer1_org1",
    "peer0_org1, peer0.org1",
    "peer0_org1, *",
    "peer0_org1, *_org1",
    "peer0_org1, *.org1",
    "peer0_org1.example.com, peer0_org1",
    "peer0_org1.example.com, *.com",
    "a.peer0_org1.example.com, *.example.com",
    "peer0_org1.example.com, peer0_org1.*.com",
    "peer0_org1.example.com, peer*.example.com"
  })
  void certificateIsNotForOtherNames(String host, String name) {
    X509Certificate certificate = certificate(name);

    assertThatThrownBy(() -> UnderscoreHostName.verify(host, certificate))
        .isInstanceOf(CertificateException.class)
        .hasMessageContaining(host);
  }

  @Test
  void subjectOfTheCertificateDoesNotCount() {
    X509Certificate certificate = certificate();

    assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=peer0_org1");
    assertThatThrownBy(() -> UnderscoreHostName.verify("peer0_org1", certificate))
        .isInstanceOf(CertificateException.class);
  }
}
