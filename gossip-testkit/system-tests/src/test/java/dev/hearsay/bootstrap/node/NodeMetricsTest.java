// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.block.MadeBlock;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.message.TagRules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Metrics of two nodes in a channel after one has sent blocks, private data and an invalid message
 * to the other.
 */
@Timeout(300)
@TestInstance(Lifecycle.PER_CLASS)
@org.junit.jupiter.api.Tag("slow")
class NodeMetricsTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int BLOCKS = 20;

  private NodeProcess sender;
  private NodeProcess receiver;
  private int senderPort;
  private int receiverPort;
  private BlockMaker maker;

  @BeforeAll
  void exchangeMessages(@TempDir Path temporary) {
    NodeFolder folder = new NodeFolder(temporary);
    senderPort = TestPorts.next();
    receiverPort = TestPorts.next();
    maker = folder.blockMaker(CHANNEL);
    sender = start(folder, senderPort);
    String first = folder.value("peer.gossip.endpoint");
    folder.configureSecondPeer().with("peer.gossip.bootstrap", first);
    receiver = start(folder, receiverPort);
    await().atMost(TIMEOUT).until(() -> sender.service().peersOfChannel(CHANNEL).size() == 1);
    sendBlocks();
    sendMessageWithWrongTag();
    overflowSendQueue();
    await().atMost(TIMEOUT).until(this::everythingIsCounted);
  }

  private boolean everythingIsCounted() {
    ScrapedMetrics page = received();
    return page.value("gossip_membership_total_peers_known") == 1
        && page.value("gossip_duplicates_total", "type", "BLOCK") > 0
        && page.value("gossip_rejections_total", "reason", "ILLEGAL_TAG") > 0;
  }

  @AfterAll
  void stop() {
    receiver.close();
    sender.close();
  }

  private static NodeProcess start(NodeFolder folder, int metricsPort) {
    Path config = folder.with("metrics.address", "127.0.0.1:" + metricsPort).write("core.yaml");
    return StartedNode.of(config, folder.channel(CHANNEL.toString()));
  }

  private void sendBlocks() {
    for (int i = 1; i <= BLOCKS; i++) {
      GossipMessage block = block(maker.next(100));
      sender.service().gossip(block).toCompletableFuture().join();
      sender.service().updateLedgerHeight(i + 1, CHANNEL).toCompletableFuture().join();
      await().atMost(TIMEOUT).until(height(i + 1));
      send(block);
    }
  }

  private static GossipMessage block(MadeBlock block) {
    return ofChannel(
        new Content.DataMessage(
            new Content.Payload(block.number(), block.serialized(), List.of())));
  }

  private Callable<Boolean> height(long height) {
    return () -> receiver.service().view().channel(CHANNEL).orElseThrow().ledgerHeight() == height;
  }

  private void sendMessageWithWrongTag() {
    Content request = new Content.RemoteStateRequest(1, 2);
    send(new GossipMessage(0, CHANNEL, Tag.EMPTY, request));
  }

  /** Sends faster than the transport writes. */
  private void overflowSendQueue() {
    GossipMessage large = privateData(1 << 20);
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          for (int i = 0; i < 50; i++) {
            send(large);
          }
          return sent().value("gossip_comm_overflow_count") > 0;
        });
  }

  private void send(GossipMessage message) {
    sender.service().send(message, addressOf(receiver)).toCompletableFuture().join();
  }

  private static PeerAddress addressOf(NodeProcess node) {
    var self = node.service().selfMembershipInfo();
    return new PeerAddress(self.pkiId(), Endpoint.NONE);
  }

  private static GossipMessage privateData(int size) {
    return ofChannel(
        new Content.PrivateDataMessage(
            new Content.PrivatePayload(
                "collection", "chaincode", "tx", Bytes.wrap(new byte[size]), 1, Bytes.EMPTY)));
  }

  private static GossipMessage ofChannel(Content content) {
    return new GossipMessage(0, CHANNEL, TagRules.tagFor(content), content);
  }

  private ScrapedMetrics sent() {
    return ScrapedMetrics.of(senderPort);
  }

  private ScrapedMetrics received() {
    return ScrapedMetrics.of(receiverPort);
  }

  /** {@code MetricNamesTest} checks the names and labels of all metrics. */
  @Test
  void metricsOfAChannelHaveItsLabel() {
    assertThat(sent().labelsOf("gossip_comm_messages_sent")).isEmpty();
    assertThat(sent().labelsOf("gossip_privdata_pull_duration_bucket")).containsExactly("channel");
  }

  @Test
  void blocksAreCountedOnBothSides() {
    assertThat(received().value("gossip_state_height", "channel", "mychannel"))
        .isEqualTo(BLOCKS + 1);
    assertThat(received().value("gossip_blocks_delivered_total", "route", "pushed"))
        .isEqualTo(BLOCKS);
    assertThat(received().value("gossip_block_delivery_latency_count", "route", "pushed"))
        .isEqualTo(BLOCKS);
    assertThat(received().value("gossip_state_commit_duration_count")).isEqualTo(BLOCKS);
    assertThat(received().value("gossip_payload_buffer_size")).isZero();
    assertThat(sent().value("gossip_block_copies_pushed_total")).isEqualTo(BLOCKS);
  }

  @Test
  void repeatedBlockIsCountedAsDuplicateAndAsRejection() {
    assertThat(received().value("gossip_duplicates_total", "type", "BLOCK"))
        .isEqualTo(received().value("gossip_rejections_total", "reason", "KNOWN_BLOCK"))
        .isPositive();
  }

  @Test
  void rejectionsAreCountedByReason() {
    assertThat(received().value("gossip_rejections_total", "reason", "ILLEGAL_TAG")).isEqualTo(1);
    assertThat(received().value("gossip_rejections_total", "reason", "BAD_SIGNATURE")).isZero();
  }

  @Test
  void droppedMessagesAreCountedByQueueAndReason() {
    assertThat(sent().value("gossip_drops_total", "queue", "BLOCK_LANE"))
        .isEqualTo(sent().value("gossip_drops_total", "reason", "LANE_FULL"))
        .isPositive();
  }

  @Test
  void verificationsAreCountedAndTimed() {
    assertThat(received().value("gossip_signatures_checked_total")).isGreaterThan(BLOCKS);
    assertThat(received().value("gossip_verification_duration_count", "lane", "BLOCKS"))
        .isEqualTo(BLOCKS);
    assertThat(received().value("gossip_verification_duration_count", "lane", "MEMBERSHIP"))
        .isPositive();
  }

  @Test
  void messagesAreCountedOnBothSides() {
    assertThat(sent().value("gossip_comm_messages_sent")).isPositive();
    assertThat(received().value("gossip_comm_messages_received")).isPositive();
    assertThat(received().value("gossip_membership_total_peers_known")).isEqualTo(1);
  }
}
