// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.bootstrap.lab.Lab;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.CommException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LocalNetworkTest {

  @Test
  void keysAreDeletedWithTheNetwork() {
    Path keys;
    try (LocalNetwork network = network()) {
      keys = network.nodes().getFirst().slot().member().mspFolder();
      assertThat(keys).isDirectory();
    }
    assertThat(keys).doesNotExist();
  }

  @Test
  void everyNodeHasItsOwnIdentityAndEndpoints() {
    try (LocalNetwork network = network()) {
      assertThat(network.nodes().stream().map(LocalNode::pkiId)).doesNotHaveDuplicates();
      assertThat(network.nodes().stream().map(node -> node.slot().internalEndpoint()))
          .doesNotHaveDuplicates();
      assertThat(network.nodes())
          .allSatisfy(node ->
              assertThat(node.slot().internalEndpoint())
                  .isNotEqualTo(node.slot().externalEndpoint()));
      assertThat(network.nodes().getLast().slot().org()).isEqualTo(new OrgId("Org2MSP"));
    }
  }

  @Test
  void noNodeRunsBeforeTheStart() {
    try (LocalNetwork network = network()) {
      assertThat(network.nodes()).noneMatch(LocalNode::isRunning);
      assertThat(network.membershipProgress()).isEqualTo(new FormationProgress(0, 0));
    }
  }

  @Test
  void startingARunningNodeOrStoppingAStoppedOneHasNoEffect() {
    try (LocalNetwork network = network()) {
      network.kill("peer0.org1");
      network.start("peer0.org1");
      network.start("peer0.org1");
      network.start("unknown");

      assertThat(network.node("peer0.org1").orElseThrow().isRunning()).isTrue();
      assertThat(network.node("peer0.org1").orElseThrow().uptimeNanos()).isPositive();
      assertThat(network.node("unknown")).isEmpty();
    }
  }

  @Test
  void pausedNodeCanBeKilled() {
    try (LocalNetwork network = network()) {
      LocalNode node = network.node("peer0.org1").orElseThrow();
      network.start("peer0.org1");
      network.pause("peer0.org1");
      assertThat(node.isPaused()).isTrue();
      assertThat(node.isRunning()).isTrue();
      assertThat(network.running()).isEmpty();

      network.kill("peer0.org1");
      assertThat(node.isRunning()).isFalse();
      network.start("peer0.org1");

      assertThat(node.isPaused()).isFalse();
      assertThat(network.running()).containsExactly(node);
    }
  }

  @Test
  void nodeCanStartAfterItsPortWasInUse() throws IOException {
    try (LocalNetwork network =
        new LocalNetwork(
            NetworkPlan.uniform(1, 2, NodeSettings.defaults().faster(10)),
            new Lab().wiring(LabHost.GRPC, LabHost.BC),
            slot -> List.of(),
            null)) {
      int port = network.nodes().getFirst().slot().internalEndpoint().port();
      try (ServerSocket other = new ServerSocket()) {
        other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        assertThatExceptionOfType(CommException.class)
            .isThrownBy(() -> network.start("peer0.org1"))
            .withMessageContaining(String.valueOf(port));
      }
      network.start("peer0.org1");

      assertThat(network.node("peer0.org1").orElseThrow().isRunning()).isTrue();
    }
  }

  @Test
  void networkWithoutOrganizationIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new NetworkPlan(List.of(), NodeSettings.defaults().faster(10)));
  }

  private static LocalNetwork network() {
    return new LocalNetwork(
        NetworkPlan.uniform(2, 2, NodeSettings.defaults().faster(10)),
        new Lab().wiring(LabHost.MEMORY, LabHost.BC),
        slot -> List.of(),
        null);
  }
}
