// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.bootstrap.node.StartedNode;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.config.NewChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Status;
import org.junit.jupiter.api.io.TempDir;

/** A configuration update adds an organization while Hearsay nodes are in the channel. */
class ReconfigurationInteropTest {
  private static final ChannelId CHANNEL = FabricNetwork.CHANNEL;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temporary;
  private final BlockingQueue<Bytes> configurations = new LinkedBlockingQueue<>();

  @FabricTest
  void addedOrganizationSeesPeersOfBothKinds(FabricNetwork network)
      throws IOException, InterruptedException {
    Endpoint newEndpoint = Endpoint.of("127.0.0.1", TestPorts.next());
    Endpoint own = Endpoint.of("127.0.0.1", TestPorts.next());
    Endpoint bootstrap = network.peer(1, 0).endpoint();
    Path genesis = network.genesis();

    try (NodeProcess existing =
        node(network.organization(1), network.unusedMember(1), own, bootstrap, genesis)) {
      existing.service().accept(MessageFilter.blocksOf(CHANNEL)).consume(m -> read(m.content()));
      addThirdOrganization(network, newEndpoint);
      Path changed = temporary.resolve("config.block");
      Files.write(changed, latestConfiguration().toArray());
      await().atMost(TIMEOUT).until(() -> config(existing).applicationOrgs().size() == 3);

      Organization third = network.organization(3);
      try (NodeProcess added =
          node(third, third.nodes().getFirst(), newEndpoint, newEndpoint, changed)) {
        var self = added.service().selfMembershipInfo().pkiId();
        await("the existing node sees the added one")
            .atMost(TIMEOUT)
            .until(() ->
                existing.service().peersOfChannel(CHANNEL).stream()
                    .anyMatch(peer -> peer.member().pkiId().equals(self)));
        await("Fabric's peers see the added node")
            .atMost(TIMEOUT)
            .until(() ->
                network.peers().stream().allMatch(peer -> peer.members().containsKey(newEndpoint)));
      }
    }
  }

  private static ChannelConfig config(NodeProcess node) {
    return node.service().view().channel(CHANNEL).orElseThrow().config();
  }

  private Bytes latestConfiguration() throws InterruptedException {
    return Objects.requireNonNull(
        configurations.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "no configuration received");
  }

  private void read(Content content) {
    if (content instanceof Content.DataMessage(Content.Payload payload)
        && ConfigBlocks.read(payload.block()).isPresent()) {
      configurations.add(payload.block());
    }
  }

  private NodeProcess node(
      Organization organization, Member member, Endpoint endpoint, Endpoint bootstrap, Path block)
      throws IOException {
    Path folder = Files.createDirectory(temporary.resolve(member.name()));
    Path configuration =
        ConfigurationTemplate.write(
            "hearsay.yaml",
            folder,
            Map.of(
                "ADMIN",
                "off",
                "STRATEGY",
                PushSettings.defaults().strategy(),
                "MSPID",
                organization.plan().mspId(),
                "MSP",
                member.mspFolder(),
                "TLS",
                member.tlsFolder(),
                "ENDPOINT",
                endpoint,
                "BOOTSTRAP",
                bootstrap,
                "ORG_LEADER",
                false,
                "LEADER_ELECTION",
                false,
                "BLOCK_GOSSIP",
                false));
    return StartedNode.of(configuration, CHANNEL + "=" + block);
  }

  private void addThirdOrganization(FabricNetwork network, Endpoint anchor) throws IOException {
    Path draft = temporary.resolve("draft.block");
    var _ =
        ChannelFile.create(
            draft,
            new NewChannel(
                CHANNEL,
                ChannelLevel.V1_4_3,
                List.of(files(network.organization(3)).inChannel(List.of(anchor))),
                List.of(files(network.orderers()).ordering(List.of()))));
    Path tls = network.orderers().nodes().getFirst().tlsFolder().resolve("ca.crt");
    try (TransactionSender orderer =
        new TransactionSender(
            network.ordererEndpoint().port(), tls, network.organization(1).admin())) {
      assertThat(
              orderer.send(
                  ConfigUpdateRequest.of(
                      Bytes.wrap(Files.readAllBytes(network.genesis())),
                      NewConfigurations.withMembersOf(draft),
                      network.organization(1),
                      network.organization(2))))
          .isEqualTo(Status.SUCCESS);
    }
  }

  private static OrganizationFiles files(Organization organization) {
    return new OrganizationFiles(
        organization.plan().mspId(), organization.mspFolder().resolveSibling(""));
  }
}
