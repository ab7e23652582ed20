// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.hearsay.application.commit.ChannelLifecycle;
import dev.hearsay.application.commit.ChannelManager;
import dev.hearsay.application.commit.CommitPorts;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.ledger.BlockLog;
import dev.hearsay.application.ledger.ServiceGossip;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.bootstrap.CommandResult;
import dev.hearsay.bootstrap.configuration.PeerSettingsReader;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.fixtures.ForwardingService;
import dev.hearsay.wire.config.FabricBlockFormat;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@org.junit.jupiter.api.Tag("slow")
class ChannelManagerTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path temporary;
  private NodeFolder folder;
  private Path log;

  @BeforeEach
  void generateKeys() {
    folder = new NodeFolder(temporary);
    log = temporary.resolve("blocks.log");
  }

  @Test
  @org.junit.jupiter.api.Tag("smoke")
  void restartContinuesTheBlockLog() {
    Path one = folder.write("one.yaml");
    String first = folder.value("peer.gossip.endpoint");
    Path two = folder.configureSecondPeer().with("peer.gossip.bootstrap", first).write("two.yaml");
    BlockMaker maker = maker();
    NodeOptions logging =
        new NodeOptions(List.of(folder.channels("mychannel").getFirst()), log, null, List.of());
    try (NodeProcess publisher = start(NodeOptions.joining(folder.channels("mychannel")), one)) {
      try (NodeProcess follower = start(logging, two)) {
        publish(publisher, maker.next(100));
        publish(publisher, maker.next(100));
        awaitHeight(follower, 3);
      }
      assertThat(loggedHeight()).isEqualTo(3);
      publish(publisher, maker.next(100));

      try (NodeProcess follower = start(logging, two)) {
        assertThat(height(follower)).isGreaterThanOrEqualTo(3);
        awaitHeight(follower, 4);
      }
    }
    assertThat(loggedHeight()).isEqualTo(4);
  }

  private static NodeProcess start(NodeOptions options, Path config) {
    return NodeProcess.start(new PeerSettingsReader().read(config), options);
  }

  private BlockMaker maker() {
    SigningIdentity orderer =
        SigningIdentity.open(
            folder.orderer(),
            "OrdererMSP",
            SignatureProvider.select(ProviderPreference.AUTO),
            Instant.now());
    return new BlockMaker(CHANNEL, orderer, new SplittableRandom(1));
  }

  private static void publish(NodeProcess node, MadeBlock block) {
    Content content =
        new Content.DataMessage(new Content.Payload(block.number(), block.serialized(), List.of()));
    node.service()
        .gossip(new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, content))
        .toCompletableFuture()
        .join();
    node.service().updateLedgerHeight(block.number() + 1, CHANNEL);
  }

  private static void awaitHeight(NodeProcess node, long height) {
    await().atMost(TIMEOUT).until(() -> height(node) == height);
  }

  private static long height(NodeProcess node) {
    return node.service().view().channel(CHANNEL).orElseThrow().ledgerHeight();
  }

  private long loggedHeight() {
    try (BlockLog blocks = BlockLog.open(log, 1)) {
      return blocks.height();
    }
  }

  @Test
  void blockLogNeedsExactlyOneChannel() {
    assertThat(errorOf()).contains("--block-log").contains("--channel specifies none");
    assertThat(errorOf(folder.channel("a"), folder.channel("b")))
        .contains("--block-log")
        .contains("--channel specifies [a, b]");
  }

  @Test
  void fileThatIsNoBlockLogIsRejected() throws IOException {
    Files.writeString(log, "not a block log");

    assertThat(errorOf(folder.channel("mychannel")))
        .contains("--block-log")
        .contains(log.toString());
  }

  @Test
  void blockLogOfAnotherChannelIsRejected() {
    try (BlockLog blocks = BlockLog.open(log, 1)) {
      MadeBlock block = maker().next(10);
      blocks.append(block.number(), block.serialized());
    }

    assertThat(errorOf(folder.channel("other")))
        .contains("--block-log: the file holds blocks of channel 'mychannel', not of 'other'");
  }

  @Test
  void blockLogOfAnOlderNetworkIsRejectedAndKept() throws IOException {
    try (BlockLog blocks = BlockLog.open(log, 1)) {
      MadeBlock block = maker().next(10);
      blocks.append(block.number(), block.serialized());
    }
    byte[] before = Files.readAllBytes(log);
    folder = new NodeFolder(Files.createDirectory(temporary.resolve("new")));

    assertThat(errorOf(folder.channel("mychannel")))
        .contains("--block-log: " + log + " holds blocks from another network");
    assertThat(Files.readAllBytes(log)).isEqualTo(before);
  }

  @Test
  void channelThatCannotBeJoinedIsReported() {
    Organization good =
        ChannelOrganizations.read(folder.secondOrgPeer().mspFolder(), "X", List.of());
    Bytes withoutAuthorities =
        Bytes.wrap(MSPConfig.newBuilder().setConfig(withoutRoots()).build().toByteArray());
    Organization bad =
        new Organization(new OrgId("Org1MSP"), withoutAuthorities, List.of(), List.of());

    assertThat(errorOf(folder.channel("mychannel", good, bad)))
        .contains("mychannel.block: channel mychannel cannot be joined")
        .contains("Org1MSP");
  }

  @Test
  void channelWithoutTheNodesOrganizationIsRejected() {
    Organization others =
        ChannelOrganizations.read(folder.secondOrgPeer().mspFolder(), "X", List.of());

    assertThat(errorOf(folder.channel("theirs", others)))
        .contains("theirs.block: Org1MSP is not a member of channel 'theirs'")
        .contains("start the node without this channel");
  }

  private static ByteString withoutRoots() {
    return FabricMSPConfig.newBuilder().setName("Org1MSP").build().toByteString();
  }

  @Test
  void closingEndsAllSubscriptionsIfAChannelCannotBeJoined() {
    List<Subscription<?>> opened = new CopyOnWriteArrayList<>();
    ChannelManager channels = new ChannelManager(folder.channels("good", "bad", "never"));
    CommitPorts ports =
        new CommitPorts(folder.crypto().service(), new FabricBlockFormat(), LedgerStore.none());
    try (NodeProcess node =
        NodeProcess.start(
            new PeerSettingsReader().read(folder.write("core.yaml")),
            NodeOptions.joining(List.of()))) {
      GossipService service = rejecting("bad", opened, node.service());
      ChannelLifecycle.Node joining =
          new ChannelLifecycle.Node(
              name -> new ServiceGossip(service, name),
              ports,
              List.of(),
              DeliveryClientSettings.defaults(Leadership.NONE),
              Assertions::fail,
              new Semaphore(1));

      assertThatThrownBy(() -> channels.join(joining, false))
          .hasMessageContaining("bad cannot be joined");
      channels.close();

      assertThat(opened).hasSize(2).allMatch(Subscription::hasEnded);
    }
  }

  /** A service that rejects one channel, and notes which subscriptions are opened. */
  private static GossipService rejecting(
      String channel, List<Subscription<?>> opened, GossipService real) {
    return new ForwardingService(real) {
      @Override
      public CompletionStage<Void> joinChan(ChannelConfig config) {
        return config.channel().equals(ChannelId.of(channel))
            ? CompletableFuture.failedStage(new IllegalArgumentException("planted"))
            : super.joinChan(config);
      }

      @Override
      public Subscription<? extends ChainNews> acceptChain(ChannelId name) {
        Subscription<? extends ChainNews> subscription = super.acceptChain(name);
        opened.add(subscription);
        return subscription;
      }
    };
  }

  private String errorOf(String... channels) {
    List<String> args =
        new ArrayList<>(
            List.of(
                "node",
                "--config",
                folder.write("core.yaml").toString(),
                "--block-log",
                log.toString()));
    Stream.of(channels).forEach(channel -> args.addAll(List.of("--channel", channel)));
    CommandResult result = CommandResult.of(args);
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.err().lines().toList()).singleElement().asString().startsWith("hearsay: ");
    return result.err();
  }
}
