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
import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.embed.NodeBuilder;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.signature.SignatureProvider;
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
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.mvstore.MvTransientStore;
import dev.hearsay.wire.common.MSPPrincipal;
import dev.hearsay.wire.common.MSPRole;
import dev.hearsay.wire.common.SignaturePolicy;
import dev.hearsay.wire.common.SignaturePolicyEnvelope;
import dev.hearsay.wire.peer.CollectionConfig;
import dev.hearsay.wire.peer.CollectionConfigPackage;
import dev.hearsay.wire.peer.CollectionPolicyConfig;
import dev.hearsay.wire.peer.StaticCollectionConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    folder
        .with("peer.gossip.publishStateInfoInterval", "200ms")
        .with("peer.gossip.requestStateInfoInterval", "200ms");
    Endpoint first = Endpoint.parse(folder.value("peer.gossip.endpoint"));
    channel =
        ChannelFile.named(
            "--channel",
            folder.channel(
                "mychannel", folder.firstOrgInChannel(first), folder.secondOrgInChannel()),
            SignatureProvider::hashNamed);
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
        assertThat(push(one, node.service()).successes()).isEqualTo(1);
        assertThat(request(one, node.service()))
            .containsExactly(new PrivateDataElement(DIGEST, List.of(RWSET)));
        assertThat(request(other, node.service())).isEmpty();
      }
      try (NodeProcess again = start(keeper)) {
        assertThat(request(one, again.service())).hasSize(1);
      }
    }
  }

  private NodeBuilder builder(NodeProcess peer) {
    return EmbeddedNode.member("Org1MSP", folder.peer(1).mspFolder().resolveSibling(""))
        .endpoint("localhost:0")
        .bootstrap(peer.service().selfMembershipInfo().address().endpoint().text());
  }

  private EmbeddedNode embed(NodeProcess peer, boolean hasBlockLog) {
    NodeBuilder node = builder(peer);
    Path genesis = Path.of(channel.source());
    return (hasBlockLog
            ? node.channel(genesis, temporary.resolve("blocks"), block -> {})
            : node.channel(genesis))
        .start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @org.junit.jupiter.api.Tag("slow")
  void embeddedNodeStoresDataAndKeepsItIfItHasABlockLog(boolean hasBlockLog) throws Exception {
    try (NodeProcess one = start(endorser)) {
      try (EmbeddedNode node = embed(one, hasBlockLog)) {
        assertThat(request(one, node.service())).isEmpty();
        assertThat(temporary.resolve("blocks.private"))
            .as("the store before it has data")
            .doesNotExist();

        assertThat(push(one, node.service()).successes()).isEqualTo(1);
        assertThat(request(one, node.service()))
            .containsExactly(new PrivateDataElement(DIGEST, List.of(RWSET)));
      }
      awaitAlone(one);

      try (EmbeddedNode again = embed(one, hasBlockLog)) {
        assertThat(request(one, again.service())).hasSize(hasBlockLog ? 1 : 0);
      }
    }
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void embeddedNodeWithoutABlockLogKeepsDataInTheDirectoryThatItNames() throws Exception {
    Path directory = temporary.resolve("private");
    Path genesis = Path.of(channel.source());
    try (NodeProcess one = start(endorser)) {
      try (EmbeddedNode node =
          builder(one).channel(genesis).privateDataDirectory(directory).start()) {
        assertThat(directory).doesNotExist();
        assertThat(push(one, node.service()).successes()).isEqualTo(1);
      }
      assertThat(directory.resolve("transientstore.mv")).exists();
      awaitAlone(one);

      try (EmbeddedNode again =
          builder(one).privateDataDirectory(directory).channel(genesis).start()) {
        assertThat(request(one, again.service())).hasSize(1);
      }
    }
  }

  private static void awaitAlone(NodeProcess node) {
    await().atMost(TIMEOUT).until(() -> node.service().peersOfChannel(CHANNEL).isEmpty());
  }

  /** A running node of either kind. */
  private record Keeper(GossipService service, Consumer<MadeBlock> ledger, Runnable stop)
      implements AutoCloseable {
    void commit(MadeBlock block) {
      ledger.accept(block);
    }

    @Override
    public void close() {
      stop.run();
    }
  }

  private Keeper startKeeper(NodeProcess peer, boolean isEmbedded) {
    if (isEmbedded) {
      EmbeddedNode node = embed(peer, /* hasBlockLog= */ true);
      return new Keeper(node.service(), block -> node.publish(block.serialized()), node::close);
    }
    NodeProcess node = start(keeper);
    return new Keeper(node.service(), block -> commit(node.service(), block), node::close);
  }

  private static void commit(GossipService node, MadeBlock block) {
    node.gossipBlock(CHANNEL, block.number(), block.serialized()).toCompletableFuture().join();
    await()
        .atMost(TIMEOUT)
        .until(() -> node.view().channel(CHANNEL).orElseThrow().ledgerHeight() > block.number());
  }

  private static Path storeOf(Path directory, boolean isEmbedded) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.endsWith(isEmbedded ? "blocks.private" : "transientstore.mv"))
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }

  /** A crash between a block's commit and its purge leaves the file as it was before the block. */
  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  @org.junit.jupiter.api.Tag("slow")
  void purgeThatTheStoreHasMissedTakesEffectAfterARestart(boolean isEmbedded, boolean crashes)
      throws Exception {
    BlockMaker orderer = ordererAfter(channel);
    MadeBlock writing = orderer.containing(PrivateTransactions.withId(CHANNEL, DIGEST.txId()));
    MadeBlock purging =
        orderer.next(PrivateTransactions.purging(DIGEST.namespace(), DIGEST.collection(), "old"));
    Path beforePurge = temporary.resolve("before");
    Path store;
    try (NodeProcess one = start(endorser);
        Keeper node = startKeeper(one, isEmbedded)) {
      push(one, node.service(), PrivateTransactions.writing("old", "current"));
      node.commit(writing);
      store = storeOf(temporary, isEmbedded);
      Files.copy(store, beforePurge);
      if (crashes) {
        node.commit(purging);
      }
    }
    if (crashes) {
      Files.copy(beforePurge, store, StandardCopyOption.REPLACE_EXISTING);
    } else {
      try (TransientStore _ = MvTransientStore.open(store, 1 << 20);
          NodeProcess one = start(endorser);
          Keeper lockedOut = startKeeper(one, isEmbedded)) {
        lockedOut.commit(purging);
      }
    }

    try (NodeProcess one = start(endorser);
        Keeper node = startKeeper(one, isEmbedded)) {
      List<PrivateDataElement> served =
          await()
              .atMost(TIMEOUT)
              .until(() -> request(one, node.service()), found -> !found.isEmpty());
      assertThat(served)
          .containsExactly(
              new PrivateDataElement(DIGEST, List.of(PrivateTransactions.writing("current"))));
    }
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void embeddedNodeLeavesPrivateDataToItsApplicationsSubscriber() {
    try (NodeProcess one = start(endorser);
        EmbeddedNode node = embed(one, /* hasBlockLog= */ true)) {
      node.service()
          .acceptPassThrough(
              MessageFilter.<IncomingMessage>everything().saying(Content.PrivateDataMessage.class))
          .consume(message -> message.acknowledge("the application's answer"));

      assertThatThrownBy(() -> push(one, node.service()))
          .hasMessageContaining("the application's answer");
    }
    assertThat(temporary.resolve("blocks.private")).doesNotExist();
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
      assertThat(push(one, node.service()).successes()).isEqualTo(1);

      client.leave(CHANNEL);
      client.join(CHANNEL, channel.block());

      assertThat(request(one, node.service()))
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
      assertThatThrownBy(() -> push(one, node.service()))
          .hasCauseInstanceOf(NotEnoughAcksException.class)
          .hasMessageContaining("store failed");
      assertThat(request(one, node.service())).isEmpty();
      assertThat(log.contains("peer.fileSystemPath", 1)).isTrue();
      assertThat(log.contains("peer.fileSystemPath", 2)).isFalse();
    }
  }

  /** Sends private data as an endorser does that needs one peer to keep them. */
  private static AckReport push(NodeProcess from, GossipService to) {
    return push(from, to, RWSET);
  }

  private static AckReport push(NodeProcess from, GossipService to, Bytes rwset) {
    PrivatePayload data =
        new PrivatePayload(
            DIGEST.collection(), DIGEST.namespace(), DIGEST.txId(), rwset, 1, collection());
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

  private static List<PrivateDataElement> request(NodeProcess from, GossipService to)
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

  private static NetworkMember awaitPeer(NodeProcess from, GossipService to) {
    PkiId target = to.selfMembershipInfo().pkiId();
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
