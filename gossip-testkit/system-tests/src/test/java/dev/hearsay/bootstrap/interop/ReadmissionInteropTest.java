// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.ConfigUpdateRequest.removing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.common.ConfigGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the nodes of an organization that has been added and removed repeatedly, at first with
 * another CA.
 */
class ReadmissionInteropTest {

  @TempDir private Path temporary;

  @FabricTest
  void nodesInEveryRoleGetTheWholeChainFromTheGenesisBlock(FabricNetwork network)
      throws IOException, InterruptedException {
    Organization first = network.organization(1);
    Organization second = network.organization(2);
    UnaryOperator<ConfigGroup.Builder> add =
        network.adding(network.organization(3), temporary.resolve("current.block"));
    network.addBlocks(3);
    network.reconfigure(
        network.adding(thirdWithAnotherCa(), temporary.resolve("former.block")), first, second);
    network.addBlocks(3);
    network.reconfigure(removing("Org3MSP"), first, second);

    network.reconfigure(add, first, second);
    network.addBlocks(3);
    try (HearsayPeer leader = node(network, 0, Role.STATIC_LEADER, List.of());
        HearsayPeer follower = node(network, 1, Role.FOLLOWER, List.of(leader.endpoint()));
        HearsayPeer candidate = node(network, 2, Role.CANDIDATE, List.of())) {
      leader.start();
      leader.awaitWholeChain(network.height());

      network.reconfigure(removing("Org3MSP"), first, second);
      network.addBlocks(3);
      network.reconfigure(add, first, second);
      network.addBlocks(3);

      leader.awaitWholeChain(network.height());
      network.peers().forEach(FabricPeer::stop);
      follower.start();
      follower.awaitWholeChain(network.height());
      Bytes lastHash = leader.lastHash();
      assertThat(follower.lastHash()).isEqualTo(lastHash);
      leader.stop();
      follower.stop();
      candidate.start();
      candidate.awaitWholeChain(network.height());
      assertThat(candidate.lastHash()).isEqualTo(lastHash);
    }
  }

  private static HearsayPeer node(
      FabricNetwork network, int number, Role role, List<Endpoint> bootstrap) {
    Organization third = network.organization(3);
    return HearsayPeer.in(third, network.genesis(), third.nodes().get(number), role, bootstrap);
  }

  private Organization thirdWithAnotherCa() {
    List<OrganizationPlan> third = List.of(OrganizationPlan.of("Org3MSP", 1));
    return new CryptoGenerator(Clock.systemUTC())
        .generate(
            new GeneratorSettings(
                temporary.resolve("crypto"), third, List.of(), KeyAlgorithm.P256, List.of()))
        .peerOrganizations()
        .getFirst();
  }
}
