// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.cli.doctor.TlsProxy;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** {@code hearsay doctor} beside Fabric's peers. */
class DoctorInteropTest {

  private static CommandResult examine(FabricNetwork network, Path configuration) {
    return Cli.run(
        "doctor",
        "--config",
        configuration.toString(),
        "--channel",
        FabricNetwork.CHANNEL + "=" + network.genesis());
  }

  @FabricTest
  void findsNothingInAHealthyNetworkAndDoesNotDisturbIt(FabricNetwork network) {
    Set<PkiId> all =
        Set.of(
            network.pkiIdOf(1, 0),
            network.pkiIdOf(1, 1),
            network.pkiIdOf(2, 0),
            network.pkiIdOf(2, 1));
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      await("the node knows all peers")
          .atMost(Duration.ofMinutes(2))
          .until(() -> node.peers().containsAll(all));
      List<FabricLog> logs = network.peers().stream().map(peer -> peer.log().fromNow()).toList();

      CommandResult result = examine(network, node.configuration());

      assertThat(result.text())
          .contains("no problems found")
          .contains(network.peer(1, 1).endpoint().text())
          .contains(network.peer(2, 0).endpoint().text());
      assertThat(result.exitCode()).isZero();
      assertThat(logs).allSatisfy(log -> assertThat(log.warningsAbout(node.names())).isEmpty());
      assertThat(node.peers()).containsAll(all);
    }
  }

  @FabricTest
  void findsABootstrapPeerOfAnotherOrganization(FabricNetwork network) throws IOException {
    Endpoint other = network.peer(2, 1).endpoint();

    assertFound(network, other, "the bootstrap peer " + other + " belongs to Org2MSP");
  }

  @FabricTest
  void findsAProxyThatEndsTls(FabricNetwork network) throws IOException {
    FabricPeer peer = network.peer(1, 1);
    for (boolean presents : List.of(true, false)) {
      try (TlsProxy proxy =
          new TlsProxy(peer.member(), peer.tlsRoot(), peer.endpoint(), presents)) {
        assertFound(network, proxy.endpoint(), "tls-ended-by-proxy");
      }
    }
  }

  /** Examines a node that has this bootstrap peer instead of the second one of its organization. */
  private static void assertFound(FabricNetwork network, Endpoint bootstrap, String expected)
      throws IOException {
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      String configuration = Files.readString(node.configuration());
      Path changed = node.configuration().resolveSibling("changed.yaml");
      Files.writeString(
          changed, configuration.replace(network.peer(1, 1).endpoint().text(), bootstrap.text()));

      CommandResult result = examine(network, changed);

      assertThat(result.text()).contains("1 problem found").contains(expected);
      assertThat(result.exitCode()).isEqualTo(1);
    }
  }
}
