// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.wire.tls.FabricTrustManager;
import dev.hearsay.wire.tls.TlsFileReader;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.LazyX509Certificate;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes accept the certificates that Fabric accepts and the JDK or BoringSSL do not. */
class FabricTrustManagerTest {

  private static final LinkId LINK = LinkId.outbound(1);

  private static TestAuthority authority;

  /** Without key usage, with the one that many instructions for openssl name, and with another. */
  private static List<TransportSecurity.KeyFiles> certificates;

  private final TestNodes nodes = new TestNodes();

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

  @AfterEach
  void closeAll() {
    nodes.close();
  }

  private static TestAuthority.Extensions keyUsage(int bits) {
    return builder -> builder.addExtension(Extension.keyUsage, true, new KeyUsage(bits));
  }

  @ParameterizedTest
  @EnumSource
  void nodesConnectWhateverTheKeyUsageOfTheirCertificatesIs(TransportSecurity.TlsVersion version) {
    for (TransportSecurity.KeyFiles ofServer : certificates) {
      CommStation server = nodes.started(verifying(ofServer, version));
      for (TransportSecurity.KeyFiles ofClient : certificates) {
        nodes.started(verifying(ofClient, version)).connect(1, server);
      }
      assertThat(server.recorder().awaitInbound()).isNotNull();
    }
  }

  private static GrpcSettings verifying(
      TransportSecurity.KeyFiles files, TransportSecurity.TlsVersion version) {
    return TestNodes.settings(
        new TransportSecurity.MutualTls(
            files,
            files,
            List.of(authority.root()),
            new TransportSecurity.ClientAuth.Required(List.of()),
            List.of(version)));
  }

  @Test
  void hostNameIsCheckedWhateverTheKeyUsageIs() {
    TransportSecurity.KeyFiles other =
        authority.issue(
            KeyType.P256, "other", keyUsage(KeyUsage.keyAgreement), "peer0.org1.example");
    CommStation server = nodes.started(TestNodes.settings(TestNodes.tls(other, authority.root())));
    CommStation client =
        nodes.started(
            TestNodes.settings(
                TestNodes.tls(authority.issue("client", TestNodes.HOST), authority.root())));

    client.comm().dial(LINK, server.endpoint());

    CommReport.Down down = client.recorder().awaitDown(LINK);
    assertThat(down.detail()).contains("No subject alternative names matching IP address");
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
  void deeplyNestedCertificateIsRejectedBeforeItIsParsed() {
    X509Certificate[] chain = {new LazyX509Certificate(Bytes.hex("3080".repeat(50_000)).toArray())};
    var manager =
        new FabricTrustManager(TlsFileReader.authorities(List.of(Bytes.utf8(authority.rootPem()))));

    assertThatThrownBy(() -> manager.checkClientTrusted(chain, "EC"))
        .isInstanceOf(CertificateException.class)
        .hasMessageContaining("too many ASN.1 values");
  }
}
