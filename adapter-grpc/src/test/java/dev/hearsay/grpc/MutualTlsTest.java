// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.wire.tls.TlsFileReader;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which TLS connections are accepted, and which certificate hashes are reported. */
class MutualTlsTest {

  private static final LinkId LINK = LinkId.outbound(1);

  private static TestAuthority ours;
  private static TestAuthority theirs;

  private final TestNodes nodes = new TestNodes();
  private final RawGrpcPeer rawPeer = new RawGrpcPeer();

  @BeforeAll
  static void createAuthorities(@TempDir Path folder) {
    ours = new TestAuthority(folder, "ours");
    theirs = new TestAuthority(folder, "theirs");
  }

  @AfterEach
  void closeAll() {
    rawPeer.close();
    nodes.close();
  }

  @Test
  void bothSidesReportTheHashesOfBothCertificates() {
    TransportSecurity.KeyFiles serverFiles = ours.issue("server", TestNodes.HOST);
    TransportSecurity.KeyFiles clientFiles = ours.issue("client");
    CommStation server = nodes.started(TestNodes.settings(twoRoles(serverFiles, clientFiles)));
    CommStation client = nodes.started(TestNodes.settings(twoRoles(serverFiles, clientFiles)));

    client.comm().dial(LINK, server.endpoint());

    LinkInfo atClient = client.recorder().awaitUp(LINK).info();
    LinkInfo atServer = server.recorder().awaitInbound().info();
    assertThat(atClient.ownTlsHash()).isEqualTo(hash(clientFiles));
    assertThat(atClient.remoteTlsHash()).isEqualTo(hash(serverFiles));
    assertThat(atServer.ownTlsHash()).isEqualTo(hash(serverFiles));
    assertThat(atServer.remoteTlsHash()).isEqualTo(hash(clientFiles));
  }

  private static Bytes hash(TransportSecurity.KeyFiles files) {
    return TlsBinding.hash(TlsFileReader.certificates(files.certificate()).getFirst());
  }

  @Test
  void clientWithoutCertificateHasAnEmptyHash() throws SSLException {
    CommStation node = started(ours, ours);

    rawPeer.stream(
        NettyChannelBuilder.forAddress(TestNodes.HOST, node.endpoint().port())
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
    CommStation node = nodes.started(TestNodes.settings(verifyingClients(List.of())));
    CommStation client = started(theirs, ours);

    client.comm().dial(LINK, node.endpoint());

    CommReport.Down down = client.recorder().awaitDown(LINK);
    assertThat(down.cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(down.detail()).contains("does not accept this node's TLS certificate");
    CommReport.Refused refused = node.recorder().await(CommReport.Refused.class, report -> true);
    assertThat(refused.reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
    assertThat(refused.remoteHost()).isEqualTo(TestNodes.HOST);
    assertThat(refused.detail()).contains("not issued by a CA that this node trusts");
    assertThat(node.recorder().reports(CommReport.Up.class)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void clientWithoutCertificateIsRejectedIfClientsAreVerified(TransportSecurity.TlsVersion version)
      throws SSLException {
    CommStation node = nodes.started(TestNodes.settings(verifyingClients(List.of())));

    rawPeer.stream(
        NettyChannelBuilder.forAddress(TestNodes.HOST, node.endpoint().port())
            .sslContext(
                GrpcSslContexts.forClient()
                    .trustManager(ours.root().toFile())
                    .protocols(version.protocol())
                    .build())
            .build());

    CommReport.Refused refused = node.recorder().await(CommReport.Refused.class, report -> true);
    assertThat(refused.reason()).isEqualTo(Rejection.NO_TLS_CERTIFICATE);
    assertThat(refused.remoteHost()).isEqualTo(TestNodes.HOST);
  }

  @Test
  void clientRootsAreTrustedForClientsOnly() {
    CommStation node = nodes.started(TestNodes.settings(verifyingClients(List.of(theirs.root()))));
    CommStation client = started(theirs, ours);

    client.connect(1, node);
    node.comm().dial(LINK, client.endpoint());

    assertThat(node.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
  }

  @Test
  void dialToAServerOfAnUnknownAuthorityFails() {
    CommStation node = started(theirs, ours);
    CommStation client = started(ours, ours);

    client.comm().dial(LINK, node.endpoint());

    CommReport.Down down = client.recorder().awaitDown(LINK);
    assertThat(down.cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(down.detail())
        .contains("not issued by a CA that this node trusts")
        .doesNotContain("\n");
  }

  @Test
  void dialToAServerWithACertificateForAnotherHostFails() {
    CommStation node =
        nodes.started(
            TestNodes.settings(
                TestNodes.tls(ours.issue("node", "peer0.org1.example"), ours.root())));
    CommStation client = started(ours, ours);

    client.comm().dial(LINK, node.endpoint());

    CommReport.Down down = client.recorder().awaitDown(LINK);
    assertThat(down.cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(down.detail()).contains(TestNodes.HOST);
  }

  @Test
  void nodesWithAndWithoutTlsCannotConnect() {
    CommStation secure = started(ours, ours);
    CommStation plain = nodes.startedPlaintext();

    secure.comm().dial(LINK, plain.endpoint());
    plain.comm().dial(LINK, secure.endpoint());

    assertThat(secure.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(plain.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
    assertThat(secure.recorder().await(CommReport.Refused.class, report -> true).reason())
        .isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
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
    client.comm().dial(LinkId.outbound(2), node.endpoint());
    assertThat(client.recorder().awaitDown(LinkId.outbound(2)).cause())
        .isEqualTo(LinkEnd.DIAL_FAILED);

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
    CommStation node = nodes.started(TestNodes.settings(verifyingClients(List.of())));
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

  @Test
  void replacedAuthoritiesApplyToClientsToo() {
    CommStation node = nodes.started(TestNodes.settings(verifyingClients(List.of())));
    CommStation client = started(theirs, ours);

    TestNodes.grpc(node)
        .replaceTrusted(List.of(Bytes.utf8(ours.rootPem()), Bytes.utf8(theirs.rootPem())));

    client.connect(1, node);
  }

  @Test
  void dialFailsWithoutTrustedAuthority() {
    CommStation node = started(ours, ours);
    CommStation client = started(ours, ours);

    TestNodes.grpc(client).replaceTrusted(List.of());
    client.comm().dial(LINK, node.endpoint());

    assertThat(client.recorder().awaitDown(LINK).cause()).isEqualTo(LinkEnd.DIAL_FAILED);
  }

  @Test
  void invalidAuthoritiesReplaceNothing() {
    CommStation node = started(ours, ours);
    CommStation client = started(ours, ours);

    assertThatThrownBy(() ->
            TestNodes.grpc(client)
                .replaceTrusted(
                    List.of(Bytes.utf8(theirs.rootPem()), Bytes.utf8("no certificate"))))
        .isInstanceOf(IllegalArgumentException.class);

    client.connect(1, node);
  }

  private CommStation started(TestAuthority issuer, TestAuthority trusted) {
    return nodes.started(
        TestNodes.settings(TestNodes.tls(issuer.issue("node", TestNodes.HOST), trusted.root())));
  }

  private static void trust(CommStation station, TestAuthority... authorities) {
    TestNodes.grpc(station)
        .replaceTrusted(Stream.of(authorities).map(each -> Bytes.utf8(each.rootPem())).toList());
  }

  private static TransportSecurity verifyingClients(List<Path> clientRoots) {
    TransportSecurity.KeyFiles files = ours.issue("strict", TestNodes.HOST);
    return new TransportSecurity.MutualTls(
        files,
        files,
        List.of(ours.root()),
        new TransportSecurity.ClientAuth.Required(clientRoots),
        List.of(TransportSecurity.TlsVersion.values()));
  }

  private static TransportSecurity twoRoles(
      TransportSecurity.KeyFiles server, TransportSecurity.KeyFiles client) {
    return new TransportSecurity.MutualTls(
        server,
        client,
        List.of(ours.root()),
        new TransportSecurity.ClientAuth.HashOnly(),
        List.of(TransportSecurity.TlsVersion.values()));
  }
}
