// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.admin.LedgerInfo;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.bootstrap.plugin.PluginAlgorithms;
import dev.hearsay.cli.client.AdminClient;
import dev.hearsay.cli.client.AdminException;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.generate.OrganizationFiles;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.NewConfigurations;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.common.ChannelHeader;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.common.Header;
import dev.hearsay.wire.common.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A channel whose configuration changes while nodes run, by the blocks that they are given. */
@Timeout(300)
@Tag("slow")
class ReconfigurationTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final String REFUSAL =
      "block 2 of channel 'mychannel' has a configuration that was rejected: group"
          + " /Channel/Application may only be changed with signatures that satisfy policy"
          + " /Channel/Application/Admins";

  @TempDir private Path temporary;
  private NodeFolder folder;
  private Endpoint first = Endpoint.NONE;
  private ChannelFile genesis;
  private BlockMaker orderer;
  private Path config = Path.of("");
  private List<SigningIdentity> administrators = List.of();
  private Bytes newest = Bytes.EMPTY;
  private NodeProcess publisher;
  private AdminClient admin;

  @BeforeEach
  void startANodeInAChannel() throws IOException {
    folder = new NodeFolder(Files.createDirectory(temporary.resolve("one")));
    first = Endpoint.parse(folder.value("peer.gossip.endpoint"));
    folder.with("peer.gossip.externalEndpoint", first.text());
    genesis = file(folder.channel("mychannel", folder.firstOrgInChannel(first)));
    orderer = orderer(folder).after(0, genesis.headline().hash(), 0);
    administrators = folder.administrators();
    newest = genesis.block();
    Endpoint address = Endpoint.of("127.0.0.1", TestPorts.next());
    config = folder.with("hearsay.adminAddress", address.text()).write("first.yaml");
    publisher = start(config);
    admin = new AdminClient(address);
    folder.without("hearsay.adminAddress");
  }

  @AfterEach
  void stop() {
    admin.close();
    publisher.close();
  }

  private static ChannelFile file(String option) {
    return ChannelFile.named("--channel", option);
  }

  private static BlockMaker orderer(NodeFolder of) {
    return new BlockMaker(
        CHANNEL,
        new OrganizationFiles("OrdererMSP", of.ordererOrganization())
            .firstOrderer(new PluginAlgorithms()),
        new SplittableRandom(1));
  }

  private NodeProcess start(Path config) {
    return start(config, NodeOptions.joining(List.of(genesis)));
  }

  private static NodeProcess start(Path config, NodeOptions options) {
    return NodeProcess.start(new PeerSettingsReader().read(config), options);
  }

  /** Publishes the configuration after a change to which all administrators agree. */
  private MadeBlock configure(UnaryOperator<ConfigGroup.Builder> change)
      throws InterruptedException {
    MadeBlock block = orderer.configuring(NewConfigurations.after(newest, change, administrators));
    admin.publish(CHANNEL, block.serialized());
    newest = block.serialized();
    return block;
  }

  private static ChannelConfig config(NodeProcess node) {
    return node.service().view().channel(CHANNEL).orElseThrow().config();
  }

  private static long height(NodeProcess node) {
    return node.service().view().channel(CHANNEL).orElseThrow().ledgerHeight();
  }

  private static void awaitHeight(NodeProcess node, long height) {
    await().atMost(TIMEOUT).until(() -> height(node) == height);
  }

  @Test
  void blocksAreVerifiedByTheConfigurationBeforeThem() throws IOException, InterruptedException {
    NodeFolder others = new NodeFolder(Files.createDirectory(temporary.resolve("two")));
    Path theirs = file(others.channel("mychannel", folder.firstOrgInChannel(first))).file();
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");
    NodeOptions logging =
        new NodeOptions(List.of(genesis), temporary.resolve("blocks.log"), null, List.of());

    try (NodeProcess follower = start(other, logging)) {
      admin.publish(CHANNEL, orderer.next(10).serialized());
      configure(NewConfigurations.groupOf(theirs, "Orderer"));
      assertThatThrownBy(() -> admin.publish(CHANNEL, orderer.next(10).serialized()))
          .isInstanceOf(AdminException.class)
          .hasMessageContaining(
              "rejected block 3: its signatures do not satisfy the channel's policy");
      LedgerInfo ledger = admin.ledger(CHANNEL);
      BlockMaker successor = orderer(others).after(2, ledger.hash(), ledger.lastConfig());
      admin.publish(CHANNEL, successor.next(10).serialized());
      admin.publish(CHANNEL, successor.next(10).serialized());

      awaitHeight(follower, 5);
      assertThat(ledger.lastConfig()).isEqualTo(2);
      assertThat(config(follower).sequence()).isEqualTo(1);
    }

    try (NodeProcess restarted = start(other, logging)) {
      assertThat(config(restarted).sequence()).isEqualTo(1);
      assertThat(height(restarted)).isEqualTo(5);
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
    folder.configureSecondOrgPeer();
    String endpoint = folder.value("peer.gossip.endpoint");
    Path other = folder.with("peer.gossip.externalEndpoint", endpoint).write("other.yaml");
    return start(other, NodeOptions.joining(List.of(channel)));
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
    List<BlockMaker> orderers = List.of(orderer, orderer(others));
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");

    try (NodeProcess follower = start(other)) {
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
      assertThat(config(follower).sequence()).isEqualTo(10);
    }
  }

  @Test
  @Tag("smoke")
  void newOrganizationsAndRevocationsTakeEffectWithoutARestart()
      throws IOException, InterruptedException {
    MadeBlock block = publishMembers(folder.firstOrgInChannel(first), folder.secondOrgInChannel());
    Path written = temporary.resolve("config.block");
    Files.write(written, block.serialized().toArray());

    try (NodeProcess other = startOtherOrganization(file("mychannel=" + written))) {
      awaitPeers(1);
      assertThat(height(other)).isEqualTo(2);

      folder.revokeSecondOrgPeer();
      publishMembers(folder.firstOrgInChannel(first), folder.secondOrgInChannel());

      awaitPeers(0);
      assertThat(publisher.service().identityInfo()).hasSize(1);
    }
  }

  @Test
  void nodesOfARemovedOrganizationLeaveTheChannel() throws IOException, InterruptedException {
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");
    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess follower = start(other)) {
      awaitPeers(1);

      publishMembers(folder.secondOrgInChannel());

      for (NodeProcess node : List.of(publisher, follower)) {
        await().atMost(TIMEOUT).until(() -> node.service().view().channel(CHANNEL).isEmpty());
        assertThat(node.termination().toCompletableFuture()).isNotDone();
      }
      String line = "block 1 of channel 'mychannel' removes Org1MSP from the channel";
      await().atMost(TIMEOUT).until(() -> log.contains(line, 2));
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
      publisher = start(config);

      String line = "Org1MSP was removed from channel 'mychannel', so the node does not join it";
      assertThat(log.contains(line, 1)).isTrue();
      assertThat(publisher.service().view().channel(CHANNEL)).isEmpty();
    }
  }

  @Test
  void blockFromWhichTheNodeJoinedCausesNoWarning() throws IOException, InterruptedException {
    MadeBlock before = orderer.next(10);
    Path blockLog = temporary.resolve("blocks.log");
    try (BlockLog blocks = BlockLog.open(blockLog, 1)) {
      blocks.append(before.number(), before.serialized());
    }
    admin.publish(CHANNEL, before.serialized());
    Path joined = temporary.resolve("config.block");
    Files.write(joined, configure(NewConfigurations::addPolicy).serialized().toArray());
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");

    try (LogCapture log = new LogCapture("hearsay.node");
        NodeProcess late =
            start(
                other,
                new NodeOptions(List.of(file("mychannel=" + joined)), blockLog, null, List.of()))) {
      awaitHeight(late, 3);

      assertThat(log.contains("is ignored", 1)).isFalse();
    }
  }

  @Test
  void missingConfigurationIsLoggedOnce() throws InterruptedException {
    orderer.after(0, genesis.headline().hash(), 1);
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
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");
    NodeOptions logging =
        new NodeOptions(List.of(genesis), temporary.resolve("blocks.log"), null, List.of());
    ConfigEnvelope next =
        NewConfigurations.after(newest, NewConfigurations::addPolicy, administrators);
    admin.publish(CHANNEL, orderer.configuring(unsignedTransaction(next)).serialized());
    admin.publish(CHANNEL, orderer.next(10).serialized());

    for (int run = 0; run < 2; run++) {
      try (NodeProcess follower = start(other, logging)) {
        awaitHeight(follower, 3);
        assertThat(config(follower).sequence()).isZero();
      }
      Files.delete(temporary.resolve("blocks.log.index"));
    }
  }

  @Test
  void invalidConfigurationBeforeTheOneFromWhichTheNodeJoinedNeverTakesEffect()
      throws IOException, InterruptedException {
    MadeBlock before = orderer.next(10);
    Path blockLog = temporary.resolve("blocks.log");
    try (BlockLog blocks = BlockLog.open(blockLog, 1)) {
      blocks.append(before.number(), before.serialized());
    }
    admin.publish(CHANNEL, before.serialized());
    ConfigEnvelope.Builder forged =
        NewConfigurations.after(newest, NewConfigurations::addPolicy, administrators).toBuilder();
    forged.getConfigBuilder().setSequence(9);
    admin.publish(CHANNEL, orderer.configuring(unsignedTransaction(forged.build())).serialized());
    Path joined = temporary.resolve("config.block");
    Files.write(joined, configure(NewConfigurations::addPolicy).serialized().toArray());
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");

    for (int run = 0; run < 2; run++) {
      try (NodeProcess late =
          start(
              other,
              new NodeOptions(List.of(file("mychannel=" + joined)), blockLog, null, List.of()))) {
        awaitHeight(late, 4);
        assertThat(config(late).sequence()).isEqualTo(1);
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
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");
    try (LogCapture log = new LogCapture("dev.hearsay.application.ledger");
        NodeProcess follower = start(other, NodeOptions.joining(List.of(genesis, second)))) {
      awaitPeers(1);
      admin.publish(CHANNEL, orderer.next(10).serialized());
      publishRefused();

      await().atMost(TIMEOUT).until(() -> log.contains(REFUSAL, 2));
      awaitHeight(follower, 2);
      assertThat(config(follower).sequence()).isZero();
      assertThat(follower.termination().toCompletableFuture()).isNotDone();
      assertThat(follower.service().view().channel(second.channel())).isPresent();
    }
    assertThatThrownBy(() -> admin.publish(CHANNEL, orderer.next(10).serialized()))
        .hasMessageContaining(REFUSAL);
  }

  @Test
  void refusedConfigurationIsRefusedAgainAfterARestart() throws IOException, InterruptedException {
    folder.configureSecondPeer().without("peer.gossip.externalEndpoint");
    Path other = folder.with("peer.gossip.bootstrap", first.text()).write("second.yaml");
    NodeOptions logging =
        new NodeOptions(List.of(genesis), temporary.resolve("blocks.log"), null, List.of());
    admin.publish(CHANNEL, orderer.next(10).serialized());
    publishRefused();

    for (int run = 0; run < 2; run++) {
      try (LogCapture log = new LogCapture("dev.hearsay.application.ledger");
          NodeProcess follower = start(other, logging)) {
        await().atMost(TIMEOUT).until(() -> log.contains(REFUSAL, 1));
        awaitHeight(follower, 2);
      }
    }
  }
}
