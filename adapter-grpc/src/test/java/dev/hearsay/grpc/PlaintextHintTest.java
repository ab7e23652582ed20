// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.pki.TestAuthority;
import dev.hearsay.testkit.contracts.CommStation;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without TLS names its setting if, and only if, TLS may be the cause of a failure. */
class PlaintextHintTest {
  @AutoClose private final TestNodes nodes = new TestNodes();

  @Test
  void dialToANodeWithTlsNamesTheSetting(@TempDir Path keys) {
    CommStation secured = nodes.secured(new TestAuthority(keys, "ca"), TestNodes.HOST);

    CommStation plain =
        nodes.started(TestNodes.settings(new TransportSecurity.Plaintext("set tls to true")));

    assertThat(nodes.failedDial(plain, secured.endpoint()))
        .contains("may use TLS", "set tls to true");
  }

  @Test
  void dialToAStoppedNodeDoesNot() {
    CommStation stopped = nodes.startedPlaintext();
    Endpoint endpoint = stopped.endpoint();
    CommStation client = nodes.startedPlaintext();
    stopped.comm().close();

    assertThat(nodes.failedDial(client, endpoint)).doesNotContain("TLS");
  }
}
