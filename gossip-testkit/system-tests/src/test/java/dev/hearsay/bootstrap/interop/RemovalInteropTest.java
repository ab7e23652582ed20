// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import static dev.hearsay.bootstrap.interop.FabricNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.generate.GeneratedNetwork.Organization;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigValue;
import dev.hearsay.wire.config.ConfigBlocks;
import dev.hearsay.wire.peer.AnchorPeer;
import dev.hearsay.wire.peer.AnchorPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Status;

/** Configuration updates remove an anchor peer or an organization while a node is running. */
class RemovalInteropTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String APPLICATION = "Application";
  private static final String SECOND = "Org2MSP";

  /**
   * Removes an unavailable anchor peer, removes its organization, and adds the organization again.
   */
  @FabricTest
  void whatAConfigurationRemovesIsGone(FabricNetwork network) throws IOException {
    try (HearsayPeer node = HearsayPeer.of(network, 1)) {
      Channel channel = new Channel(network, node);
      Set<PkiId> second = Set.of(network.pkiIdOf(2, 0), network.pkiIdOf(2, 1));
      await("the node sees both organizations")
          .atMost(TIMEOUT)
          .until(() -> node.peers().containsAll(second));

      removedAnchorPeerIsNoLongerDialed(network, node, channel);
      assertThat(node.peers()).containsAll(second);

      ConfigGroup removed = removedOrganizationIsForgotten(network, node, channel, second);

      channel.update(
          application -> application.putGroups(SECOND, removed), network.organization(1));
      await("the node and the added organization's Fabric peers see each other")
          .atMost(TIMEOUT)
          .until(() ->
              node.peers().containsAll(second)
                  && network.peer(2, 1).members().containsKey(node.endpoint()));
    }
  }

  /** Replaces one unavailable anchor peer with another, whose failures then serve as a clock. */
  private static void removedAnchorPeerIsNoLongerDialed(
      FabricNetwork network, HearsayPeer node, Channel channel) throws IOException {
    Endpoint running = network.peer(2, 0).endpoint();
    Endpoint removed = Endpoint.of("127.0.0.1", TestPorts.next());
    Endpoint added = Endpoint.of("127.0.0.1", TestPorts.next());
    channel.update(anchorPeers(running, removed), network.organization(2));
    await().atMost(TIMEOUT).until(() -> failuresOf(removed, node) > 0);

    channel.update(anchorPeers(running, added), network.organization(2));
    long failures = failuresOf(removed, node);
    await().atMost(TIMEOUT).until(() -> failuresOf(added, node) >= 5);

    assertThat(failuresOf(removed, node)).isEqualTo(failures);
    assertThat(
            node.events(GossipEvent.DialStarted.class).stream()
                .map(GossipEvent.DialStarted::endpoint)
                .dropWhile(endpoint -> !endpoint.equals(added)))
        .doesNotContain(removed);
  }

  private static long failuresOf(Endpoint anchor, HearsayPeer node) {
    return node.events(GossipEvent.SeedUnavailable.class).stream()
        .filter(failure -> failure.endpoint().equals(anchor))
        .count();
  }

  /** Returns the group that defined the organization. */
  private static ConfigGroup removedOrganizationIsForgotten(
      FabricNetwork network, HearsayPeer node, Channel channel, Set<PkiId> second)
      throws IOException {
    AtomicReference<ConfigGroup> removed = new AtomicReference<>();
    channel.update(
        application -> {
          removed.set(application.getGroupsOrThrow(SECOND));
          return application.removeGroups(SECOND);
        },
        network.organization(1),
        network.organization(2));
    int failures = node.events(GossipEvent.SeedUnavailable.class).size();

    await("the node forgets the organization")
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          NodeView view = node.service().view();
          assertThat(view.identities())
              .map(ValidatedIdentity::pkiId)
              .doesNotContainAnyElementsOf(second);
          assertThat(view.alive()).hasSize(2);
          assertThat(view.dead()).isEmpty();
        });
    await("a Fabric peer forgets the organization too")
        .atMost(TIMEOUT)
        .until(() -> !network.peer(1, 0).members().containsKey(network.peer(2, 0).endpoint()));
    await("the organization's Fabric peers lose the node")
        .atMost(TIMEOUT)
        .until(() -> !network.peer(2, 1).members().containsKey(node.endpoint()));

    assertThat(node.peers()).containsOnly(network.pkiIdOf(1, 0), network.pkiIdOf(1, 1));
    assertThat(node.events(GossipEvent.SeedUnavailable.class)).hasSize(failures);
    return removed.get();
  }

  private static UnaryOperator<ConfigGroup.Builder> anchorPeers(Endpoint... endpoints) {
    AnchorPeers.Builder anchors = AnchorPeers.newBuilder();
    for (Endpoint endpoint : endpoints) {
      anchors.addAnchorPeers(
          AnchorPeer.newBuilder().setHost(endpoint.host()).setPort(endpoint.port()));
    }
    ConfigValue value =
        ConfigValue.newBuilder()
            .setModPolicy("Admins")
            .setValue(anchors.build().toByteString())
            .build();
    return in(SECOND, org -> org.putValues("AnchorPeers", value));
  }

  private static UnaryOperator<ConfigGroup.Builder> in(
      String group, UnaryOperator<ConfigGroup.Builder> change) {
    return parent ->
        parent.putGroups(group, change.apply(parent.getGroupsOrThrow(group).toBuilder()).build());
  }

  /** The channel's current configuration. */
  private static final class Channel {
    private final FabricNetwork network;
    private final HearsayPeer node;
    private final AtomicReference<Bytes> newest;
    private Bytes current;
    private long sequence;

    Channel(FabricNetwork network, HearsayPeer node) throws IOException {
      this.network = network;
      this.node = node;
      this.current = Bytes.wrap(Files.readAllBytes(network.genesis()));
      this.newest = new AtomicReference<>(current);
      node.service()
          .accept(MessageFilter.blocksOf(CHANNEL))
          .consume(message -> {
            if (message.content() instanceof Content.DataMessage(Content.Payload payload)
                && ConfigBlocks.read(payload.block()).isPresent()) {
              newest.set(payload.block());
            }
          });
    }

    /** Changes the application group, and waits until the node has applied the change. */
    void update(UnaryOperator<ConfigGroup.Builder> change, Organization... signers)
        throws IOException {
      Path tls = network.orderers().nodes().getFirst().tlsFolder().resolve("ca.crt");
      try (TransactionSender orderer =
          new TransactionSender(network.ordererEndpoint().port(), tls, signers[0].admin())) {
        assertThat(orderer.send(ConfigUpdateRequest.of(current, in(APPLICATION, change), signers)))
            .isEqualTo(Status.SUCCESS);
      }
      sequence++;
      await("the node applies configuration " + sequence)
          .atMost(TIMEOUT)
          .until(() ->
              node.service().view().channel(CHANNEL).orElseThrow().config().sequence() == sequence);
      current = await().atMost(TIMEOUT).until(newest::get, block -> !block.equals(current));
    }
  }
}
