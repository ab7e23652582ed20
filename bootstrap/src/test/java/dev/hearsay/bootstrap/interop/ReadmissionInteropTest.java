// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.interop.HearsayPeer.Role;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.config.NewChannel;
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

  private static final String APPLICATION = "Application";

  @TempDir private Path temporary;

  @FabricTest
  void nodesInEveryRoleGetTheWholeChainFromTheGenesisBlock(FabricNetwork network)
      throws IOException, InterruptedException {
    Organization first = network.organization(1);
    Organization second = network.organization(2);
    UnaryOperator<ConfigGroup.Builder> add = adding(network, network.organization(3), "current");
    network.addBlocks(3);
    network.reconfigure(adding(network, thirdWithAnotherCa(), "former"), first, second);
    network.addBlocks(3);
    network.reconfigure(ReadmissionInteropTest::removeThird, first, second);

    network.reconfigure(add, first, second);
    network.addBlocks(3);
    try (HearsayPeer leader = node(network, 0, Role.STATIC_LEADER, List.of());
        HearsayPeer follower = node(network, 1, Role.FOLLOWER, List.of(leader.endpoint()));
        HearsayPeer candidate = node(network, 2, Role.CANDIDATE, List.of())) {
      leader.start();
      leader.awaitWholeChain(network.height());

      network.reconfigure(ReadmissionInteropTest::removeThird, first, second);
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

  private static ConfigGroup.Builder removeThird(ConfigGroup.Builder root) {
    return root.putGroups(
        APPLICATION,
        root.getGroupsOrThrow(APPLICATION).toBuilder().removeGroups("Org3MSP").build());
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

  /** Returns a change that adds an organization. */
  private UnaryOperator<ConfigGroup.Builder> adding(
      FabricNetwork network, Organization organization, String name) {
    Path draft = temporary.resolve(name + ".block");
    var _ =
        ChannelFile.create(
            draft,
            new NewChannel(
                FabricNetwork.CHANNEL,
                ChannelLevel.V1_4_3,
                List.of(files(organization).inChannel(List.of())),
                List.of(files(network.orderers()).ordering(List.of()))));
    return NewConfigurations.withMembersOf(draft);
  }

  private static OrganizationFiles files(Organization organization) {
    return new OrganizationFiles(
        organization.plan().mspId(), organization.mspFolder().resolveSibling(""));
  }
}
