// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.application.fetch.BatchMemory;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.ServiceGossip;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.cli.node.NodeOptions;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.crypto.msp.ChannelOrganizations;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.fixtures.StubbedNode;
import dev.hearsay.ledger.BlockLog;
import dev.hearsay.peer.channel.ChannelLifecycle;
import dev.hearsay.peer.channel.ChannelManager;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.delivery.DeliveryClientSettings;
import dev.hearsay.peer.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.wire.config.FabricBlockFormat;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ChannelManagerTest extends NodeFixture {

  private Path log;

  @BeforeEach
  void configure() {
    log = temporary.resolve("blocks.log");
  }

  @Test
  void restartContinuesTheBlockLog() {
    BlockMaker maker = folder.blockMaker(CHANNEL);
    NodeOptions logging = withBlockLog(genesis("mychannel"), log);
    try (NodeProcess publisher = start(genesis("mychannel"))) {
      configureFollower();
      try (NodeProcess follower = start(logging)) {
        publish(publisher, maker.next(100));
        publish(publisher, maker.next(100));
        awaitHeight(follower, 3);
      }
      assertThat(loggedHeight()).isEqualTo(3);
      publish(publisher, maker.next(100));

      try (NodeProcess follower = start(logging)) {
        assertThat(channelOf(follower).ledgerHeight()).isGreaterThanOrEqualTo(3);
        awaitHeight(follower, 4);
      }
    }
    assertThat(loggedHeight()).isEqualTo(4);
  }

  private static void publish(NodeProcess node, MadeBlock block) {
    node.service()
        .gossipBlock(CHANNEL, block.number(), block.serialized())
        .toCompletableFuture()
        .join();
    node.service().updateLedgerHeight(block.number() + 1, CHANNEL);
  }

  private void logFirstBlock() {
    try (BlockLog blocks = BlockLog.open(log, 1)) {
      blocks.appendLater(1, folder.blockMaker(CHANNEL).next(10).serialized());
      blocks.force();
    }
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
    logFirstBlock();

    assertThat(errorOf(folder.channel("other")))
        .contains("--block-log: the file holds blocks of channel 'mychannel', not of 'other'");
  }

  @Test
  void blockLogOfAnOlderNetworkIsRejectedAndKept() throws IOException {
    logFirstBlock();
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
    try (NodeProcess node = start()) {
      CommitService service = rejecting("bad", opened, node.service());
      ChannelLifecycle.Node joining =
          new ChannelLifecycle.Node(
              name -> new ServiceGossip(service, name),
              ports,
              List.of(),
              DeliveryClientSettings.defaults(Leadership.NONE),
              Assertions::fail,
              new Semaphore(1),
              new BatchMemory(Long.MAX_VALUE));

      assertThatThrownBy(() -> channels.join(joining, false))
          .hasMessageContaining("bad cannot be joined");
      channels.close();

      assertThat(opened).hasSize(2).allMatch(Subscription::hasEnded);
    }
  }

  /** A service that rejects one channel, and notes which subscriptions are opened. */
  private static CommitService rejecting(
      String channel, List<Subscription<?>> opened, GossipService real) {
    return StubbedNode.of((proxy, method, arguments) -> {
      if (method.getName().equals("joinChan")
          && ((ChannelConfig) arguments[0]).channel().equals(ChannelId.of(channel))) {
        return CompletableFuture.failedStage(new IllegalArgumentException("planted"));
      }
      Object result = method.invoke(real, arguments);
      if (result instanceof Subscription<?> subscription) {
        opened.add(subscription);
      }
      return result;
    });
  }

  private String errorOf(String... channels) {
    Stream<String> options = Stream.of(channels).map(channel -> "--channel=" + channel);
    return startupError(
        Stream.concat(Stream.of("--block-log=" + log), options).toArray(String[]::new));
  }
}
