// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.message.Rejection;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.wire.tls.TlsFileReader;
import dev.hearsay.wire.tls.UnderscoreHostName;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class UnderscoreHostNameTest {

  private static TestAuthority authority;

  private final TestNodes nodes = new TestNodes();
  private final RawGrpcPeer rawPeer = new RawGrpcPeer();

  @BeforeAll
  static void createAuthority(@TempDir Path folder) {
    authority = new TestAuthority(folder, "authority");
  }

  @AfterEach
  void closeAll() {
    rawPeer.close();
    nodes.close();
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

  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void bothTlsLibrariesCheckTheCertificate(SslProvider provider) throws SSLException {
    CommStation right = started("peer0_org1.example.com");
    CommStation wrong = started("peer1_org1.example.com");

    rawPeer.stream(channel(provider, right));
    rawPeer.stream(channel(provider, wrong));

    right.recorder().awaitInbound();
    assertThat(wrong.recorder().await(CommReport.Refused.class, report -> true).reason())
        .isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
  }

  private CommStation started(String host) {
    return nodes.started(
        TestNodes.settings(TestNodes.tls(authority.issue("node", host), authority.root())));
  }

  private static ManagedChannel channel(SslProvider provider, CommStation server)
      throws SSLException {
    return NettyChannelBuilder.forAddress(TestNodes.HOST, server.endpoint().port())
        .overrideAuthority("peer0_org1.example.com")
        .sslContext(
            GrpcSslContexts.configure(SslContextBuilder.forClient(), provider)
                .trustManager(
                    new ReplaceableTrustManager(
                        List.of(), TlsFileReader.certificates(authority.root())))
                .build())
        .build();
  }
}
