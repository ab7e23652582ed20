// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static dev.hearsay.pki.TestAuthority.keyUsage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.pki.FabricTrustManager;
import dev.hearsay.pki.KeyType;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.LazyX509Certificate;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes accept the certificates that Fabric accepts and the JDK or BoringSSL do not. */
@Tag("slow")
class KeyUsageTest {

  private static TestAuthority authority;

  /** Without key usage, with the one that many instructions for openssl name, and with another. */
  private static List<Issued> certificates;

  @AutoClose private final TestNodes nodes = new TestNodes();

  @BeforeAll
  static void createAuthority(@TempDir Path folder) {
    authority = new TestAuthority(folder, "authority");
    certificates =
        List.of(
            authority.issue("any usage", TestNodes.HOST),
            authority.issue(
                KeyType.RSA,
                "encipherment",
                keyUsage(KeyUsage.keyEncipherment | KeyUsage.dataEncipherment),
                TestNodes.HOST),
            authority.issue(
                KeyType.P256, "agreement", keyUsage(KeyUsage.keyAgreement), TestNodes.HOST));
  }

  @ParameterizedTest
  @EnumSource
  void nodesConnectWhateverTheKeyUsageOfTheirCertificatesIs(TlsVersion version) {
    for (Issued ofServer : certificates) {
      CommStation server = nodes.started(verifying(ofServer, version));
      for (Issued ofClient : certificates) {
        nodes.started(verifying(ofClient, version)).connect(1, server);
      }
      assertThat(server.recorder().awaitInbound()).isNotNull();
    }
  }

  private static TransportSecurity verifying(Issued files, TlsVersion version) {
    return TestNodes.tls(
        files, List.of(authority.root()), new ClientAuth.Required(List.of()), version);
  }

  @Test
  void hostNameIsCheckedWhateverTheKeyUsageIs() {
    Issued other =
        authority.issue(
            KeyType.P256, "other", keyUsage(KeyUsage.keyAgreement), "peer0.org1.example");
    CommStation server = nodes.started(TestNodes.tls(other, authority.root()));
    CommStation client = nodes.secured(authority, TestNodes.HOST);

    assertThat(nodes.failedDial(client, server.endpoint()))
        .contains("No subject alternative names matching IP address");
  }

  @Test
  void deeplyNestedCertificateIsRejectedBeforeItIsParsed() {
    X509Certificate[] chain = {new LazyX509Certificate(Bytes.hex("3080".repeat(50_000)).toArray())};
    var manager =
        new FabricTrustManager(TlsFileReader.authorities(List.of(Bytes.utf8(authority.rootPem()))));

    assertThatThrownBy(() -> manager.checkClientTrusted(chain, "EC"))
        .isInstanceOf(CertificateException.class)
        .hasMessageContaining("too many ASN.1 values");
  }
}
