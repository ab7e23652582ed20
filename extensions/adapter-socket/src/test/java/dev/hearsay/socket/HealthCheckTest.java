// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static dev.hearsay.socket.TestNodes.HOST;
import static dev.hearsay.socket.TestNodes.awaitRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.fixtures.network.CapturedLog;
import dev.hearsay.fixtures.network.LoadBalancer;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import dev.hearsay.testkit.contracts.TlsAuthority;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    CommStation node = start(null);

    new LoadBalancer(node.endpoint().port()).checkTcp();

    start(null).connect(1, node);
    assertThat(node.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(log.entries()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  @Tag("slow")
  void tlsChecksAreIgnoredButABadPeerIsReported(String version) throws Exception {
    CommStation node = start(ours.issue(HOST, ours));

    new LoadBalancer(node.endpoint().port()).checkTls(version, "ed25519");

    start(ours.issue(HOST, ours)).connect(1, node);
    assertThat(node.recorder().reports(CommReport.Refused.class)).isEmpty();
    assertThat(log.entries()).isEmpty();

    start(theirs.issue(HOST, ours)).comm().dial(LinkId.outbound(1), node.endpoint());
    assertThat(awaitRefused(node).detail()).contains("not issued by a CA that this node trusts");
  }

  private CommStation start(@Nullable TlsCredentials files) {
    return nodes.start(new TcpTransport(), files, settings -> {});
  }
}
