// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.NotEnoughAcksException;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.PrivateDataDigest;
import dev.hearsay.domain.message.Content.PrivateDataElement;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.Content.RemotePrivateDataResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.common.MSPPrincipal;
import dev.hearsay.wire.common.MSPRole;
import dev.hearsay.wire.common.SignaturePolicy;
import dev.hearsay.wire.common.SignaturePolicyEnvelope;
import dev.hearsay.wire.peer.CollectionConfig;
import dev.hearsay.wire.peer.CollectionConfigPackage;
import dev.hearsay.wire.peer.CollectionPolicyConfig;
import dev.hearsay.wire.peer.StaticCollectionConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Private data between the nodes of two organizations, one of which may have them. */
class NodePrivateDataTest extends NodeFixture {
  private static final Bytes RWSET = Bytes.utf8("private data");
  private static final PrivateDataDigest DIGEST =
      new PrivateDataDigest("tx1", "chaincode", "secrets", 1, 0);

  private ChannelFile channel;
  private Path endorser;
  private Path keeper;
  private Path outsider;

  @BeforeEach
  void configureThreeNodes() {
    Endpoint first = Endpoint.parse(folder.value("peer.gossip.endpoint"));
    channel =
        ChannelFile.named(
            "--channel",
            folder.channel(
                "mychannel", folder.firstOrgInChannel(first), folder.secondOrgInChannel()));
    endorser = visible(folder, "endorser.yaml");
    keeper = visible(folder.configureSecondPeer(), "keeper.yaml");
    outsider = visible(folder.configureSecondOrgPeer(), "outsider.yaml");
  }

  /** Writes the configuration of a node that both organizations see. */
  private static Path visible(NodeFolder folder, String name) {
    return folder
        .with("peer.gossip.externalEndpoint", folder.value("peer.gossip.endpoint"))
        .write(name);
  }

  private NodeProcess start(Path config) {
    return start(config, NodeOptions.joining(List.of(channel)));
  }

  @Test
  void storedDataIsGivenOnlyToPeersOfTheCollectionAndSurvivesARestart() throws Exception {
    try (NodeProcess one = start(endorser);
        NodeProcess other = start(outsider)) {
      try (NodeProcess node = start(keeper)) {
        assertThat(push(one, node).successes()).isEqualTo(1);
        assertThat(request(one, node))
            .containsExactly(new PrivateDataElement(DIGEST, List.of(RWSET)));
        assertThat(request(other, node)).isEmpty();
      }
      try (NodeProcess again = start(keeper)) {
        assertThat(request(one, again)).hasSize(1);
      }
    }
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void channelJoinedAtRunTimeStoresDataAndKeepsItAcrossALeave() throws Exception {
    Endpoint admin = chooseAdminAddress();
    Path config =
        visible(folder.configureSecondPeer().with("peer.localMspId", "Org1MSP"), "late.yaml");
    try (NodeProcess one = start(endorser);
        NodeProcess node = start(config, NodeOptions.joining(List.of()));
        AdminClient client = new AdminClient(admin)) {
      client.join(CHANNEL, channel.block());
      assertThat(push(one, node).successes()).isEqualTo(1);

      client.leave(CHANNEL);
      client.join(CHANNEL, channel.block());

      assertThat(request(one, node))
          .containsExactly(new PrivateDataElement(DIGEST, List.of(RWSET)));
    }
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void nodeThatCannotWriteRejectsPrivateDataImmediately() throws Exception {
    Path file = Files.createFile(temporary.resolve("file"));
    folder
        .with("peer.localMspId", "Org1MSP")
        .with("hearsay.ledger", "off")
        .with("peer.fileSystemPath", file.toString());
    Path config = visible(folder.configureSecondPeer(), "keeper.yaml");
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess one = start(endorser);
        NodeProcess node = start(config)) {
      assertThatThrownBy(() -> push(one, node))
          .hasCauseInstanceOf(NotEnoughAcksException.class)
          .hasMessageContaining("store failed");
      assertThat(request(one, node)).isEmpty();
      assertThat(log.contains("peer.fileSystemPath", 1)).isTrue();
      assertThat(log.contains("peer.fileSystemPath", 2)).isFalse();
    }
  }

  /** Sends private data as an endorser does that needs one peer to keep them. */
  private static AckReport push(NodeProcess from, NodeProcess to) {
    PrivatePayload data =
        new PrivatePayload(
            DIGEST.collection(), DIGEST.namespace(), DIGEST.txId(), RWSET, 1, collection());
    PkiId target = awaitPeer(from, to).pkiId();
    return from.service()
        .sendByCriteria(
            message(0, new Content.PrivateDataMessage(data)),
            SendCriteria.of(TIMEOUT, 1, 1)
                .in(CHANNEL)
                .matching(member -> member.pkiId().equals(target)))
        .toCompletableFuture()
        .join();
  }

  private static List<PrivateDataElement> request(NodeProcess from, NodeProcess to)
      throws InterruptedException {
    try (Subscription<IncomingMessage> responses =
        from.service()
            .acceptPassThrough(
                MessageFilter.<IncomingMessage>everything()
                    .saying(RemotePrivateDataResponse.class))) {
      from.service()
          .send(
              message(7, new Content.RemotePrivateDataRequest(List.of(DIGEST))),
              awaitPeer(from, to).address());
      GossipMessage response = responses.poll(TIMEOUT).orElseThrow().received().signed().message();
      assertThat(response.nonce()).isEqualTo(7);
      return ((RemotePrivateDataResponse) response.content()).elements();
    }
  }

  private static NetworkMember awaitPeer(NodeProcess from, NodeProcess to) {
    PkiId target = to.service().selfMembershipInfo().pkiId();
    return await()
        .atMost(TIMEOUT)
        .until(() -> find(from.service(), target), Optional::isPresent)
        .orElseThrow();
  }

  private static Optional<NetworkMember> find(GossipService service, PkiId target) {
    return service.peersOfChannel(CHANNEL).stream()
        .map(ChannelPeer::member)
        .filter(member -> member.pkiId().equals(target))
        .findFirst();
  }

  private static GossipMessage message(long nonce, Content content) {
    return new GossipMessage(nonce, CHANNEL, Tag.CHAN_ONLY, content);
  }

  /** A collection for all members of the first organization. */
  private static Bytes collection() {
    MSPPrincipal member =
        MSPPrincipal.newBuilder()
            .setPrincipal(MSPRole.newBuilder().setMspIdentifier("Org1MSP").build().toByteString())
            .build();
    SignaturePolicyEnvelope policy =
        SignaturePolicyEnvelope.newBuilder()
            .setRule(SignaturePolicy.newBuilder().setSignedBy(0))
            .addIdentities(member)
            .build();
    StaticCollectionConfig config =
        StaticCollectionConfig.newBuilder()
            .setName(DIGEST.collection())
            .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder().setSignaturePolicy(policy))
            .build();
    return Bytes.wrap(
        CollectionConfigPackage.newBuilder()
            .addConfig(CollectionConfig.newBuilder().setStaticCollectionConfig(config))
            .build()
            .toByteArray());
  }
}
