// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import static dev.hearsay.pki.TestAuthority.keyUsage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trust manager accepts the certificates that Fabric accepts and the JDK does not. */
class FabricTrustManagerTest {

  private static TestAuthority authority;

  @BeforeAll
  static void createAuthority(@TempDir Path folder) {
    authority = new TestAuthority(folder, "authority");
  }

  @Test
  void certificateForServersByNetscapesTypeIsForClientsToo() {
    assertThatCode(() ->
            verify(builder ->
                builder.addExtension(
                    MiscObjectIdentifiers.netscapeCertType,
                    false,
                    new NetscapeCertType(NetscapeCertType.sslServer))))
        .doesNotThrowAnyException();
  }

  @Test
  void certificateOutlivesThatOfItsAuthority() {
    assertThatCode(() -> verify(authority.namingThis(), authority.renewed().root()))
        .doesNotThrowAnyException();
  }

  @Test
  void certificateOfAnotherAuthorityWithTheSameNameIsRefused(@TempDir Path folder) {
    TestAuthority other = new TestAuthority(folder, "authority");

    assertThatThrownBy(() -> verify(keyUsage(KeyUsage.keyAgreement), other.root()))
        .isInstanceOf(CertificateException.class);
  }

  @Test
  void certificateOfANodeIssuesNoOthers() {
    assertThatThrownBy(() -> verify(keyUsage(KeyUsage.keyAgreement), authority.node()))
        .isInstanceOf(CertificateException.class);
  }

  @Test
  void certificateForAnotherPurposeIsRefusedWhateverItsKeyUsageIs() {
    TestAuthority.Extensions forServers =
        builder -> {
          keyUsage(KeyUsage.keyAgreement).addTo(builder);
          builder.addExtension(
              Extension.extendedKeyUsage,
              false,
              new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        };

    assertThatThrownBy(() -> verify(forServers)).hasMessageContaining("not valid for TLS clients");
  }

  private static void verify(TestAuthority.Extensions extensions) throws CertificateException {
    verify(extensions, authority.root());
  }

  /** Verifies a new certificate for both sides of a connection, with {@code root} alone trusted. */
  private static void verify(TestAuthority.Extensions extensions, Path root)
      throws CertificateException {
    FabricTrustManager manager = new FabricTrustManager(TlsFileReader.certificates(root));
    X509Certificate[] chain =
        TlsFileReader.certificates(authority.issue(KeyType.P256, "node", extensions).certificate())
            .toArray(X509Certificate[]::new);
    manager.checkServerTrusted(chain, "ECDHE_ECDSA");
    manager.checkClientTrusted(chain, "EC");
  }

  @Test
  void refusalTellsLongNamesApart() {
    String ca = "Example Corp Platform Engineering Production Root CA ";
    var trusted = DraftCertificate.root(ca + 2026, Instant.now());
    X509Certificate[] chain = {
      DraftCertificate.root(ca + 2027, Instant.now()).leaf("").certificate()
    };
    var manager = new FabricTrustManager(List.of(trusted.certificate()));

    assertThatThrownBy(() -> manager.checkServerTrusted(chain, FabricTrustManager.ANY_KEY_EXCHANGE))
        .satisfies(refusal ->
            assertThat(FailureText.rootCause(refusal))
                .contains("'localhost' from 'Example", "CA 2027'"));
  }
}
