// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static dev.hearsay.socket.TestNodes.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.pki.FailureText;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.TlsAuthority;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamTlsTest {

  @AutoClose private final TestNodes nodes = new TestNodes();
  private final TlsAuthority authority;
  private final TlsAuthority other;
  private long dials;

  StreamTlsTest(@TempDir Path directory) {
    authority = new TlsAuthority(directory, "ca");
    other = new TlsAuthority(directory, "other");
  }

  @Test
  void clientNeedsACertificateFromACaThatIsTrustedAtThatMoment() {
    CommStation server = start(authority.issue(HOST, authority));
    CommStation client = start(other.issue(HOST, authority));
    TlsTrust trust = (TlsTrust) server.comm();

    assertThat(dials(client, HOST, server)).isFalse();
    assertThat(TestNodes.awaitRefused(server).reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
    assertThat(TestNodes.awaitRefused(server).detail())
        .contains("not issued by a CA that this node trusts");
    trust.replaceTrusted(List.of(other.pem()));
    assertThat(dials(client, HOST, server)).isTrue();
    trust.replaceTrusted(List.of(authority.pem()));
    assertThat(dials(client, HOST, server)).isFalse();
  }

  @Test
  void removingACaClosesOnlyTheLinksThatDependOnIt() {
    CommStation node = start(authority.issue(HOST, authority));
    CommStation staying = start(authority.issue(HOST, authority));
    CommStation removed = start(other.issue(HOST, authority));
    TlsTrust trust = (TlsTrust) node.comm();
    trust.replaceTrusted(List.of(authority.pem(), other.pem()));
    staying.connect(100, node);
    node.recorder().awaitUp(LinkId.inbound(1));
    node.connect(1, staying);
    removed.connect(1, node);
    node.recorder().awaitUp(LinkId.inbound(2));
    node.connect(2, removed);

    trust.replaceTrusted(List.of(authority.pem()));

    assertThat(node.recorder().awaitDown(LinkId.inbound(2)).detail()).contains("no longer trusted");
    assertThat(node.recorder().awaitDown(LinkId.outbound(2)).detail())
        .contains("no longer trusted");
    assertThat(dials(staying, HOST, node)).isTrue();
    assertThat(node.recorder().reports(CommReport.Down.class)).hasSize(2);
  }

  @Test
  void hostNameWithAnUnderscoreIsVerified() {
    CommStation server = start(authority.issue("peer0_org1", authority));
    CommStation client = start(authority.issue(HOST, authority));

    assertThat(dials(client, "peer0_org1", server)).isTrue();
    assertThat(dials(client, "peer1_org1", server)).isFalse();
  }

  @Test
  void keyMayBeInSec1FormatAndSavedOnWindows() throws IOException {
    TlsCredentials files = authority.issue(HOST, authority);
    Bytes pkcs8 =
        PemBlock.first(Bytes.wrap(Files.readAllBytes(files.key()))).orElseThrow().content();
    byte[] sec1 = Der.content(Der.children(pkcs8.toArray(), Der.SEQUENCE).get(2), 4).orElseThrow();
    String text = PemBlock.encode("EC PRIVATE KEY", sec1).toUtf8().replace("\n", "\r\n");
    Files.writeString(files.key(), text, StandardCharsets.UTF_16);

    assertThat(dials(start(authority.issue(HOST, authority)), HOST, start(files))).isTrue();
  }

  @Test
  void clientThatStallsInTheTlsHandshakeIsDisconnected() throws IOException {
    CommStation server =
        nodes.start(
            new TcpTransport(),
            authority.issue(HOST, authority),
            values -> values.openTimeout = Duration.ofMillis(200));

    nodes.connect(server).getOutputStream().write(Bytes.hex("1603030100").toArray());

    assertThat(TestNodes.awaitRefused(server))
        .isEqualTo(
            new CommReport.Refused(
                Rejection.TLS_HANDSHAKE_FAILED, HOST, FailureText.HANDSHAKE_TIMEOUT));
  }

  @Test
  void dialThatStallsInTheTlsHandshakeNamesTheMtu() throws IOException {
    CommStation client =
        nodes.start(
            new TcpTransport(),
            authority.issue(HOST, authority),
            values -> values.openTimeout = Duration.ofMillis(200));

    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String detail;
      do { // On a slow machine, a dial can time out before it has connected.
        LinkId link = LinkId.outbound(++dials);
        client.comm().dial(link, Endpoint.of(HOST, silent.getLocalPort()));
        detail = client.recorder().awaitDown(link).detail();
      } while (dials < 25 && detail.equals("timeout after 200 ms"));

      assertThat(detail).contains("TLS handshake timed out", "MTU");
    }
  }

  @Test
  void nodesThatDisagreeAboutTlsGetNoLinkAndSayWhy() {
    CommStation secured = start(authority.issue(HOST, authority));
    CommStation plain = nodes.start(values -> {});

    assertThat(dials(plain, HOST, secured)).isFalse();
    assertThat(dials(secured, HOST, plain)).isFalse();

    assertThat(TestNodes.awaitRefused(secured).detail()).contains("does not use TLS");
    assertThat(TestNodes.awaitRefused(plain).detail()).contains("TLS setting");
  }

  @Test
  void linkToANodeThatStopsEndsWithThatReason() {
    CommStation server = start(authority.issue(HOST, authority));
    CommStation client = start(authority.issue(HOST, authority));
    LinkId link = client.connect(1, server);

    server.comm().close();

    assertThat(client.recorder().awaitDown(link).detail())
        .isEqualTo("the other side closed the connection");
  }

  private CommStation start(TlsCredentials files) {
    return nodes.start(TestNodes.resolvingToLoopback(), files, values -> {});
  }

  private boolean dials(CommStation client, String host, CommStation server) {
    LinkId link = LinkId.outbound(++dials);
    client.comm().dial(link, Endpoint.of(host, server.endpoint().port()));
    return client.recorder().awaitDialled(link);
  }
}
