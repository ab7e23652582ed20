// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static dev.hearsay.grpc.TestNodes.HOST;
import static dev.hearsay.grpc.TestNodes.awaitRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.fixtures.network.CapturedLog;
import dev.hearsay.fixtures.network.LoadBalancer;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.TlsVersion;
import dev.hearsay.pki.TestAuthority.Issued;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.TlsAuthority;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transport neither reports nor logs a load balancer's health checks. */
@Timeout(300)
@Isolated("checks the log of the whole JVM")
class HealthCheckTest {

  @AutoClose private final TestNodes nodes = new TestNodes();
  @AutoClose private final CapturedLog log = new CapturedLog();
  private final TlsAuthority ours;
  private final TlsAuthority theirs;

  HealthCheckTest(@TempDir Path directory) throws Exception {
    ours = new TlsAuthority(directory, "ours");
    theirs = new TlsAuthority(directory, "theirs");
  }

  @Test
  void checksOfANodeWithoutTlsAreIgnored() throws Exception {
    CommStation node = nodes.startedPlaintext();

    new LoadBalancer(node.endpoint().port()).checkTcp();

    nodes.startedPlaintext().connect(1, node);
    assertThat(node.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(log.entries()).isEmpty();
  }

  /** The signature scheme ed25519 makes a node use the JDK's TLS instead of BoringSSL. */
  @ParameterizedTest
  @CsvSource({
    "true, TLSv1.3, ed25519",
    "true, TLSv1.2, ed25519",
    "true, TLSv1.3, rsa_pss_rsae_sha256",
    "true, TLSv1.2, rsa_pss_rsae_sha256",
    "false, TLSv1.3, ed25519"
  })
  @Tag("slow")
  void tlsChecksAreIgnoredButABadPeerIsReported(boolean verifies, String version, String scheme)
      throws Exception {
    ClientAuth clients = verifies ? new ClientAuth.Required(List.of()) : new ClientAuth.HashOnly();
    CommStation node = nodes.started(tls(ours.issue(HOST, ours), clients));

    new LoadBalancer(node.endpoint().port()).checkTls(version, scheme);

    nodes.started(tls(ours.issue(HOST, ours), clients)).connect(1, node);
    assertThat(node.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(log.entries()).isEmpty();

    if (verifies) {
      CommStation stranger = nodes.started(tls(theirs.issue(HOST, ours), clients));
      stranger.comm().dial(LinkId.outbound(1), node.endpoint());
      assertThat(awaitRefused(node).detail()).contains("not issued by a CA that this node trusts");
    }
  }

  @Test
  @Tag("slow")
  void clientThatStallsInTheTlsHandshakeIsReported() throws Exception {
    CommStation node =
        nodes.started(
            TestNodes.settings(tls(ours.issue(HOST, ours), new ClientAuth.HashOnly()))
                .withTimeouts(TestNodes.SHORT_ESTABLISHMENT));

    try (Socket socket = new LoadBalancer(node.endpoint().port()).stall()) {
      assertThat(awaitRefused(node).reason()).isEqualTo(Rejection.TLS_HANDSHAKE_FAILED);
      assertThat(awaitRefused(node).detail())
          .contains("TLS handshake timed out", "MTU")
          .doesNotContain("Exception");
    }
  }

  private static TransportSecurity tls(TlsCredentials files, ClientAuth clients) {
    return TestNodes.tls(
        new Issued(files.certificate(), files.key()), files.roots(), clients, TlsVersion.values());
  }
}
