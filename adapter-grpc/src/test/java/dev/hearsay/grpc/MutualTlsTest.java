// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static dev.hearsay.grpc.TestNodes.awaitRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.fixtures.network.LoadBalancer;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which TLS connections are accepted, and which certificate hashes are reported. */
class MutualTlsTest {

  private static final LinkId LINK = LinkId.outbound(1);

  private static TestAuthority ours;
  private static TestAuthority theirs;

  @AutoClose private final TestNodes nodes = new TestNodes();
  @AutoClose private final RawGrpcPeer rawPeer = new RawGrpcPeer();

  @BeforeAll
  static void createAuthorities(@TempDir Path folder) {
    ours = new TestAuthority(folder, "ours");
    theirs = new TestAuthority(folder, "theirs");
  }

  @Test
  void clientWithoutCertificateHasAnEmptyHash() throws SSLException {
    CommStation node = started(ours, ours);

    rawPeer.stream(
        channelTo(node)
            .sslContext(GrpcSslContexts.forClient().trustManager(ours.root().toFile()).build())
            .build());

    LinkInfo info = node.recorder().awaitInbound().info();
    assertThat(info.secured()).isTrue();
    assertThat(info.remoteTlsHash()).isEqualTo(Bytes.EMPTY);
  }

  @Test
  void clientOfAnUnknownAuthorityIsAcceptedIfOnlyItsHashIsUsed() {
    CommStation node = started(ours, ours);
    CommStation client = started(theirs, ours);

    client.connect(1, node);

    LinkInfo info = node.recorder().awaitInbound().info();
    assertThat(info.remoteTlsHash()).isNotEqualTo(Bytes.EMPTY);
  }

  @Test
  void clientOfAnUnknownAuthorityIsRejectedIfClientsAreVerified() {
    CommStation node = verifyingClients();
    CommStation client = started(theirs, ours);

    String failure = nodes.failedDial(client, node.endpoint());

    // A TLS 1.3 client sends data before it learns of the rejection, so the server resets the
    // connection. Windows then discards the alert if the client has not read it yet.
    if (!(OS.WINDOWS.isCurrentOs() && failure.contains("Connection reset"))) {
      assertThat(failure).contains("does not accept this node's TLS certificate");
    }
    CommReport.Refused refused = awaitRefused(node);
    assertThat(refused.reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
    assertThat(refused.remoteHost()).isEqualTo(TestNodes.HOST);
    assertThat(refused.detail()).contains("not issued by a CA that this node trusts");
    assertThat(node.recorder().reports(CommReport.Up.class)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void clientWithoutCertificateIsRejectedIfClientsAreVerified(TlsVersion version)
      throws SSLException {
    CommStation node = verifyingClients();

    rawPeer.stream(
        channelTo(node)
            .sslContext(
                GrpcSslContexts.forClient()
                    .trustManager(ours.root().toFile())
                    .protocols(version.protocol())
                    .build())
            .build());

    CommReport.Refused refused = awaitRefused(node);
    assertThat(refused.reason()).isEqualTo(Rejection.NO_TLS_CERTIFICATE);
    assertThat(refused.remoteHost()).isEqualTo(TestNodes.HOST);
  }

  /** The signature scheme ed25519 makes a node use the JDK's TLS instead of BoringSSL. */
  @ParameterizedTest
  @CsvSource({
    "TLSv1.3, ed25519",
    "TLSv1.2, ed25519",
    "TLSv1.3, rsa_pss_rsae_sha256",
    "TLSv1.2, rsa_pss_rsae_sha256"
  })
  void clientWithoutCertificateReachesHttp2UnlessClientsAreVerified(String version, String scheme)
      throws GeneralSecurityException {
    LoadBalancer toLenientNode = new LoadBalancer(started(ours, ours).endpoint().port());
    LoadBalancer toStrictNode = new LoadBalancer(verifyingClients().endpoint().port());

    assertThat(toLenientNode.reachesHttp2(version, scheme)).isTrue();
    assertThat(toStrictNode.reachesHttp2(version, scheme)).isFalse();
  }

  @Test
  void clientRootsAreTrustedForClientsOnly() {
    CommStation node = verifyingClients(theirs.root());
    CommStation client = started(theirs, ours);

    client.connect(1, node);

    assertThat(nodes.failedDial(node, client.endpoint())).contains("not issued by a CA");
  }

  @Test
  void dialToAServerOfAnUnknownAuthorityFails() {
    CommStation node = started(theirs, ours);
    CommStation client = started(ours, ours);

    assertThat(nodes.failedDial(client, node.endpoint()))
        .contains("not issued by a CA that this node trusts")
        .doesNotContain("\n");
  }

  @Test
  void nodesWithAndWithoutTlsCannotConnect() {
    CommStation secure = started(ours, ours);
    CommStation plain = nodes.startedPlaintext();

    nodes.failedDial(secure, plain.endpoint());
    nodes.failedDial(plain, secure.endpoint());

    assertThat(awaitRefused(secure).reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
  }

  @Test
  void removedAuthorityIsNotTrustedForOpenOrNewLinksUntilItIsAddedAgain() {
    CommStation node = started(ours, ours);
    CommStation client = started(ours, ours);
    client.connect(1, node);

    trust(client, theirs);
    CommReport.Down down = client.recorder().awaitDown(LINK);
    assertThat(down.cause()).isEqualTo(LinkEnd.FAILED);
    assertThat(down.detail()).isEqualTo("the TLS certificate is no longer trusted");
    nodes.failedDial(client, node.endpoint());

    trust(client, ours);
    client.connect(3, node);
    assertThat(client.recorder().reports(CommReport.Down.class)).hasSize(2);
  }

  @Test
  void removingAnAuthorityClosesOnlyTheLinksThatDependOnIt() {
    CommStation client = started(ours, ours);
    trust(client, ours, theirs);
    client.connect(1, started(ours, ours));
    client.connect(2, started(theirs, ours));

    trust(client, ours);

    client.recorder().awaitDown(LinkId.outbound(2));
    assertThat(client.recorder().reports(CommReport.Down.class)).hasSize(1);
  }

  @Test
  void verifiedClientOfARemovedAuthorityIsDisconnected() {
    CommStation node = verifyingClients();
    CommStation staying = started(ours, ours);
    CommStation removed = started(theirs, ours);
    trust(node, ours, theirs);
    staying.connect(1, node);
    removed.connect(1, node);

    trust(node, ours);

    assertThat(removed.recorder().awaitDown(LINK).detail()).contains("no longer trusted");
    assertThat(staying.recorder().reports(CommReport.Down.class)).isEmpty();
    assertThat(node.recorder().reports(CommReport.Down.class)).hasSize(1);
  }

  @Test
  void clientWhoseHashIsUsedStaysConnectedWhenAnAuthorityIsRemoved() {
    CommStation node = started(ours, ours);
    trust(node, ours, theirs);
    started(theirs, ours).connect(1, node);
    node.recorder().awaitInbound();

    trust(node, ours);

    assertThat(node.recorder().reports(CommReport.Down.class)).isEmpty();
  }

  private CommStation started(TestAuthority issuer, TestAuthority trusted) {
    return nodes.started(TestNodes.tls(issuer.issue("node", TestNodes.HOST), trusted.root()));
  }

  private static void trust(CommStation station, TestAuthority... authorities) {
    TestNodes.grpc(station)
        .replaceTrusted(Stream.of(authorities).map(each -> Bytes.utf8(each.rootPem())).toList());
  }

  private CommStation verifyingClients(Path... clientRoots) {
    Issued files = ours.issue("strict", TestNodes.HOST);
    ClientAuth clients = new ClientAuth.Required(List.of(clientRoots));
    return nodes.started(TestNodes.tls(files, List.of(ours.root()), clients, TlsVersion.values()));
  }

  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  @Tag("slow")
  void bothTlsLibrariesCheckAHostNameWithAnUnderscore(SslProvider provider) throws SSLException {
    CommStation right = nodes.secured(ours, "peer0_org1.example.com");
    CommStation wrong = nodes.secured(ours, "peer1_org1.example.com");
    SslContext tls =
        GrpcSslContexts.configure(SslContextBuilder.forClient(), provider)
            .trustManager(
                new ReplaceableTrustManager(List.of(), TlsFileReader.certificates(ours.root())))
            .build();

    rawPeer.stream(
        channelTo(right).overrideAuthority("peer0_org1.example.com").sslContext(tls).build());
    rawPeer.stream(
        channelTo(wrong).overrideAuthority("peer0_org1.example.com").sslContext(tls).build());

    right.recorder().awaitInbound();
    assertThat(awaitRefused(wrong).reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
  }

  @Test
  void unusableFileIsReportedWhenTheTransportIsCreated(@TempDir Path folder) {
    Path missing = folder.resolve("missing.pem");

    assertThatThrownBy(() -> nodes.started(TestNodes.tls(ours.issue("node"), missing)))
        .isInstanceOf(CommException.class)
        .hasMessageContaining(missing + " does not exist");
  }

  private static NettyChannelBuilder channelTo(CommStation node) {
    return NettyChannelBuilder.forAddress(TestNodes.HOST, node.endpoint().port());
  }
}
