// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.generate.GeneratedNetwork.Member;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.wire.HashFunctions;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Header;
import dev.hearsay.wire.common.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A channel whose configuration changes while nodes run, by the blocks that they are given. */
@Tag("slow")
class ReconfigurationTest extends NodeFixture {
  private static final String REFUSAL =
      "block 2 of channel 'mychannel' has a configuration that was rejected: group"
          + " /Channel/Application may only be changed with signatures that satisfy policy"
          + " /Channel/Application/Admins";

  private Endpoint first;
  private ChannelFile genesis;
  private BlockMaker orderer;
  private Path config;
  private Path blockLog;
  private List<SigningIdentity> administrators;
  private Bytes newest;
  private NodeProcess publisher;
  private AdminClient admin;

  /** Starts the publisher, and leaves the configuration of a follower. */
  @BeforeEach
  void startANodeInAChannel() {
    first = Endpoint.parse(folder.value("peer.gossip.endpoint"));
    folder.with("peer.gossip.externalEndpoint", first.text());
    genesis = file(folder.channel("mychannel", folder.firstOrgInChannel(first)));
    orderer = ordererAfter(genesis);
    administrators = folder.administrators();
    newest = genesis.block();
    blockLog = temporary.resolve("blocks.log");
    admin = new AdminClient(chooseAdminAddress());
    config = folder.write("first.yaml");
    publisher = start(genesis);
    configureFollower().without("peer.gossip.externalEndpoint");
  }

  @AfterEach
  void stop() {
    admin.close();
    publisher.close();
  }

  private static ChannelFile file(String option) {
    return ChannelFile.named("--channel", option, SignatureProvider::hashNamed);
  }

  /** Publishes the configuration after a change to which all administrators agree. */
  private MadeBlock configure(UnaryOperator<ConfigGroup.Builder> change)
      throws InterruptedException {
    MadeBlock block = orderer.configuring(NewConfigurations.after(newest, change, administrators));
    admin.publish(CHANNEL, block.serialized());
    newest = block.serialized();
    return block;
  }

  /** Writes a block to a file, from which a node can join. */
  private ChannelFile joinBlock(MadeBlock block) throws IOException {
    return ChannelFile.read(
        Files.write(temporary.resolve("config.block"), block.serialized().toArray()),
        HashFunctions.NONE);
  }

  /** Publishes the first block, which is also in the block log of the follower. */
  private void publishBlockThatTheFollowerHas() throws InterruptedException {
    MadeBlock block = orderer.next(10);
    try (BlockLog blocks = BlockLog.open(blockLog, 1)) {
      blocks.appendLater(block.number(), block.serialized());
      blocks.force();
    }
    admin.publish(CHANNEL, block.serialized());
  }

  @Test
  void blocksAreVerifiedByTheConfigurationBeforeThem() throws IOException, InterruptedException {
    NodeFolder others = new NodeFolder(Files.createDirectory(temporary.resolve("two")));
    Path theirs = file(others.channel("mychannel", folder.firstOrgInChannel(first))).file();

    try (NodeProcess follower = start(withBlockLog(genesis, blockLog))) {
      admin.publish(CHANNEL, orderer.next(10).serialized());
      configure(NewConfigurations.groupOf(theirs, "Orderer"));
      assertThatThrownBy(() -> admin.publish(CHANNEL, orderer.next(10).serialized()))
          .isInstanceOf(AdminException.class)
          .hasMessageContaining(
              "rejected block 3: its signatures do not satisfy the channel's policy");
      LedgerInfo ledger = admin.ledger(CHANNEL);
      BlockMaker successor =
          others.blockMaker(CHANNEL).after(2, ledger.hash(), ledger.lastConfig());
      admin.publish(CHANNEL, successor.next(10).serialized());
      admin.publish(CHANNEL, successor.next(10).serialized());

      awaitHeight(follower, 5);
      assertThat(ledger.lastConfig()).isEqualTo(2);
      assertThat(channelOf(follower).config().sequence()).isEqualTo(1);
    }

    try (NodeProcess restarted = start(withBlockLog(genesis, blockLog))) {
      assertThat(channelOf(restarted).config().sequence()).isEqualTo(1);
      assertThat(channelOf(restarted).ledgerHeight()).isEqualTo(5);
    }
  }

  /** Publishes a configuration with these member organizations. */
  private MadeBlock publishMembers(Organization... members)
      throws IOException, InterruptedException {
    NodeFolder drafts = new NodeFolder(Files.createTempDirectory(temporary, "draft"));
    Path draft = file(drafts.channel("mychannel", members)).file();
    return configure(NewConfigurations.groupOf(draft, "Application"));
  }

  private NodeProcess startOtherOrganization(ChannelFile channel) {
    folder.configureSecondOrgPeer().without("peer.gossip.bootstrap");
    folder.with("peer.gossip.externalEndpoint", folder.value("peer.gossip.endpoint"));
    return start(channel);
  }

  private void awaitPeers(int count) {
    await()
        .atMost(TIMEOUT)
        .until(() -> publisher.service().peersOfChannel(CHANNEL).size() == count);
  }

  @Test
  void noBlockIsLostWhenTheOrderersChange() throws IOException, InterruptedException {
    NodeFolder others = new NodeFolder(Files.createDirectory(temporary.resolve("two")));
    Path theirs = file(others.channel("mychannel", folder.firstOrgInChannel(first))).file();
    List<Path> groups = List.of(theirs, genesis.file());
    administrators =
        Stream.concat(administrators.stream(), others.administrators().stream()).toList();
    List<BlockMaker> orderers = List.of(orderer, others.blockMaker(CHANNEL));

    try (NodeProcess follower = start(genesis)) {
      awaitPeers(1);
      for (int change = 0; change < 10; change++) {
        LedgerInfo ledger = admin.ledger(CHANNEL);
        orderer =
            orderers.get(change % 2).after(ledger.height() - 1, ledger.hash(), ledger.lastConfig());
        for (int i = 0; i < 5; i++) {
          admin.publish(CHANNEL, orderer.next(10).serialized());
        }
        configure(NewConfigurations.groupOf(groups.get(change % 2), "Orderer"));
      }

      awaitHeight(follower, 61);
      assertThat(channelOf(follower).config().sequence()).isEqualTo(10);
    }
  }

  @Test
  @Tag("smoke")
  void newOrganizationsAndRevocationsTakeEffectWithoutARestart()
      throws IOException, InterruptedException {
    MadeBlock block = publishMembers(folder.firstOrgInChannel(first), folder.secondOrgInChannel());

    try (NodeProcess other = startOtherOrganization(joinBlock(block))) {
      awaitPeers(1);
      assertThat(channelOf(other).ledgerHeight()).isEqualTo(2);

      Member revoked = folder.secondOrgPeer();
      folder.revoke("Org2MSP", SampleNetwork.certificate(revoked).serial(), revoked.mspFolder());
      publishMembers(folder.firstOrgInChannel(first), folder.secondOrgInChannel());

      awaitPeers(0);
      assertThat(publisher.service().identityInfo()).hasSize(1);
    }
  }

  @Test
  void nodesOfARemovedOrganizationLeaveTheChannel() throws IOException, InterruptedException {
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess follower = start(genesis)) {
      awaitPeers(1);

      publishMembers(folder.secondOrgInChannel());

      for (NodeProcess node : List.of(publisher, follower)) {
        await().atMost(TIMEOUT).until(() -> node.service().view().channel(CHANNEL).isEmpty());
        assertThat(node.termination().toCompletableFuture()).isNotDone();
      }
      String line = "block 1 of channel 'mychannel' removes Org1MSP from the channel";
      awaitLog(log, line, 2);
      assertThatThrownBy(() -> admin.ledger(CHANNEL))
          .hasMessageContaining("has not joined channel");
    }
  }

  /** Its other channels need it. */
  @Test
  void nodeOfARemovedOrganizationStartsWithoutTheChannel()
      throws IOException, InterruptedException {
    publishMembers(folder.secondOrgInChannel());
    await().atMost(TIMEOUT).until(() -> publisher.service().view().channel(CHANNEL).isEmpty());
    publisher.close();

    try (LogCapture log = new LogCapture("hearsay.node")) {
      publisher = start(config, NodeOptions.joining(List.of(genesis)));

      String line = "Org1MSP was removed from channel 'mychannel', so the node does not join it";
      assertThat(log.contains(line, 1)).isTrue();
      assertThat(publisher.service().view().channel(CHANNEL)).isEmpty();
    }
  }

  @Test
  void blockFromWhichTheNodeJoinedCausesNoWarning() throws IOException, InterruptedException {
    publishBlockThatTheFollowerHas();
    ChannelFile joined = joinBlock(configure(NewConfigurations::addPolicy));

    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess late = start(withBlockLog(joined, blockLog))) {
      awaitHeight(late, 3);

      assertThat(log.contains("is ignored", 1)).isFalse();
    }
  }

  @Test
  void missingConfigurationIsLoggedOnce() throws InterruptedException {
    orderer.after(0, genesis.hash(), 1);
    try (LogCapture log = new LogCapture("hearsay.node")) {
      admin.publish(CHANNEL, orderer.next(10).serialized());
      admin.publish(CHANNEL, orderer.next(10).serialized());

      String line = "depends on the configuration in block 1, which this node has not received";
      assertThat(log.contains("block 1 of channel 'mychannel' " + line, 1)).isTrue();
      assertThat(log.contains(line, 2)).isFalse();
    }
  }

  @Test
  void configurationInAnInvalidTransactionNeverTakesEffect()
      throws IOException, InterruptedException {
    ConfigEnvelope next =
        NewConfigurations.after(newest, NewConfigurations::addPolicy, administrators);
    admin.publish(CHANNEL, orderer.configuring(unsignedTransaction(next)).serialized());
    admin.publish(CHANNEL, orderer.next(10).serialized());

    for (int run = 0; run < 2; run++) {
      try (NodeProcess follower = start(withBlockLog(genesis, blockLog))) {
        awaitHeight(follower, 3);
        assertThat(channelOf(follower).config().sequence()).isZero();
      }
      Files.delete(temporary.resolve("blocks.log.index"));
    }
  }

  @Test
  void invalidConfigurationBeforeTheOneFromWhichTheNodeJoinedNeverTakesEffect()
      throws IOException, InterruptedException {
    publishBlockThatTheFollowerHas();
    ConfigEnvelope.Builder forged =
        NewConfigurations.after(newest, NewConfigurations::addPolicy, administrators).toBuilder();
    forged.getConfigBuilder().setSequence(9);
    admin.publish(CHANNEL, orderer.configuring(unsignedTransaction(forged.build())).serialized());
    ChannelFile joined = joinBlock(configure(NewConfigurations::addPolicy));

    for (int run = 0; run < 2; run++) {
      try (NodeProcess late = start(withBlockLog(joined, blockLog))) {
        awaitHeight(late, 4);
        assertThat(channelOf(late).config().sequence()).isEqualTo(1);
      }
      Files.delete(temporary.resolve("blocks.log.index"));
    }
  }

  /** A configuration transaction as in a genesis block, which needs no signature. */
  private static Bytes unsignedTransaction(ConfigEnvelope content) {
    ChannelHeader header =
        ChannelHeader.newBuilder().setType(1).setChannelId(CHANNEL.toString()).build();
    Payload payload =
        Payload.newBuilder()
            .setHeader(Header.newBuilder().setChannelHeader(header.toByteString()))
            .setData(content.toByteString())
            .build();
    return Bytes.wrap(
        Envelope.newBuilder().setPayload(payload.toByteString()).build().toByteArray());
  }

  /** Publishes a change that only the orderers' administrator has signed. */
  private void publishRefused() {
    administrators = List.of(folder.administrators().getLast());
    assertThatThrownBy(() -> configure(NewConfigurations::addPolicy)).hasMessageContaining(REFUSAL);
  }

  @Test
  void refusedConfigurationStopsItsChannelOnly() throws IOException, InterruptedException {
    ChannelFile second = file(folder.channel("other", folder.firstOrgInChannel(first)));
    try (LogCapture log = new LogCapture("dev.hearsay.application.follower");
        NodeProcess follower = start(genesis, second)) {
      awaitPeers(1);
      admin.publish(CHANNEL, orderer.next(10).serialized());
      publishRefused();

      awaitLog(log, REFUSAL, 2);
      awaitHeight(follower, 2);
      assertThat(channelOf(follower).config().sequence()).isZero();
      assertThat(follower.termination().toCompletableFuture()).isNotDone();
      assertThat(follower.service().view().channel(second.channel())).isPresent();
    }
    assertThatThrownBy(() -> admin.publish(CHANNEL, orderer.next(10).serialized()))
        .hasMessageContaining(REFUSAL);
  }

  @Test
  void refusedConfigurationIsRefusedAgainAfterARestart() throws IOException, InterruptedException {
    admin.publish(CHANNEL, orderer.next(10).serialized());
    publishRefused();

    for (int run = 0; run < 2; run++) {
      try (LogCapture log = new LogCapture("dev.hearsay.application.follower");
          NodeProcess follower = start(withBlockLog(genesis, blockLog))) {
        awaitLog(log, REFUSAL, 1);
        awaitHeight(follower, 2);
      }
    }
  }
}
