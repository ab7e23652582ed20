// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.SendQueues.QueuedMessage;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.MessageSent;
import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.testing.RecordedEvents;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendQueuesTest {

  private static final ConnectionSettings.Lanes SMALL = new ConnectionSettings.Lanes(3, 100, 200);

  private final ConnectionsFixture node =
      new ConnectionsFixture(ConnectionSettings.defaults().withLanes(SMALL));

  private LinkId busyLink() {
    LinkId link = node.openInbound(ANN);
    node.comm.busy.add(link);
    node.send(ANN, Lane.BLOCKS, "first");
    return link;
  }

  private void makeWritable(LinkId link) {
    node.comm.busy.remove(link);
    node.connections.writable(link, node.now());
  }

  private void sendBytes(Lane lane, int size) {
    Envelope envelope = Envelope.unsigned(Bytes.wrap(new byte[size]));
    node.connections.send(ConnectionsFixture.addressOf(ANN), envelope, lane, node.now());
  }

  @Test
  void urgentLanesAreSentFirst() {
    LinkId link = busyLink();
    node.send(ANN, Lane.BLOCKS, "block");
    node.send(ANN, Lane.STATE_INFO, "state");
    node.send(ANN, Lane.MEMBERSHIP, "alive");
    node.send(ANN, Lane.CONTROL, "ack");

    makeWritable(link);

    assertThat(node.sentOn(link)).containsExactly("first", "ack", "alive", "state", "block");
  }

  @Test
  void orderIsKeptWithinALane() {
    LinkId link = busyLink();
    node.send(ANN, Lane.BLOCKS, "1");
    node.send(ANN, Lane.BLOCKS, "2");
    node.send(ANN, Lane.BLOCKS, "3");

    makeWritable(link);

    assertThat(node.sentOn(link)).containsExactly("first", "1", "2", "3");
  }

  @Test
  void heartbeatWaitsForAtMostOneBlock() {
    LinkId link = busyLink();
    node.send(ANN, Lane.BLOCKS, "second block");
    node.send(ANN, Lane.MEMBERSHIP, "alive");
    assertThat(node.sentOn(link)).containsExactly("first");

    node.connections.writable(link, node.now());
    assertThat(node.sentOn(link)).containsExactly("first", "alive");

    node.connections.writable(link, node.now());
    assertThat(node.sentOn(link)).containsExactly("first", "alive", "second block");
  }

  @Test
  void messagesAreQueuedWhileTheHandshakeIsBeingWritten() {
    LinkId link = LinkId.inbound(1);
    node.comm.busy.add(link);
    node.openInbound(ANN);
    node.send(ANN, Lane.MEMBERSHIP, "alive");
    assertThat(node.sentOn(link)).isEmpty();

    makeWritable(link);

    assertThat(node.sentOn(link)).containsExactly("alive");
  }

  @Test
  void linkThatBecomesWritableDuringTheHandshakeIsUsed() {
    LinkId link = LinkId.inbound(1);
    node.comm.busy.add(link);
    node.acceptLink(ANN);
    makeWritable(link);

    node.receive(link, node.handshakeOf(ANN, false));
    node.send(ANN, Lane.MEMBERSHIP, "alive");

    assertThat(node.sentOn(link)).containsExactly("alive");
  }

  @Test
  void fullLaneDropsItsOldestMessages() {
    LinkId link = busyLink();
    for (String text : "1 2 3 4 5".split(" ", -1)) {
      node.send(ANN, Lane.MEMBERSHIP, text);
    }

    makeWritable(link);

    assertThat(node.sentOn(link)).containsExactly("first", "3", "4", "5");
    assertThat(node.rejectionEvents().map(r -> r.reason() + " " + r.source()))
        .containsExactly("LANE_FULL " + ANN.pkiId(), "LANE_FULL " + ANN.pkiId());
  }

  @Test
  void fullLaneOfBlocksRejectsNewMessages() {
    LinkId link = busyLink();
    for (String text : "1 2 3 4 5".split(" ", -1)) {
      node.send(ANN, Lane.BLOCKS, text);
    }

    makeWritable(link);

    assertThat(node.sentOn(link)).containsExactly("first", "1", "2", "3");
    assertThat(node.rejections()).containsExactly(Rejection.LANE_FULL, Rejection.LANE_FULL);
    assertThat(node.events(GossipEvent.Dropped.class))
        .containsOnly(new GossipEvent.Dropped(GossipEvent.Queue.BLOCK_LANE, Rejection.LANE_FULL))
        .hasSize(2);
  }

  @Test
  void lanesAreLimitedInBytes() {
    busyLink();
    sendBytes(Lane.MEMBERSHIP, 60);
    sendBytes(Lane.MEMBERSHIP, 40);
    sendBytes(Lane.BLOCKS, 150);
    assertThat(node.rejections()).isEmpty();

    sendBytes(Lane.MEMBERSHIP, 1);
    sendBytes(Lane.BLOCKS, 51);

    assertThat(node.rejections()).containsExactly(Rejection.LANE_FULL, Rejection.LANE_FULL);
  }

  @Test
  void emptyLaneAcceptsAMessageOfAnySize() {
    LinkId link = busyLink();

    sendBytes(Lane.BLOCKS, 5_000);
    sendBytes(Lane.MEMBERSHIP, 5_000);
    makeWritable(link);

    assertThat(node.rejections()).isEmpty();
    assertThat(node.comm.written(link)).hasSize(4);
  }

  @Test
  void eachLaneHasItsOwnLimit() {
    busyLink();
    for (Lane lane : Lane.values()) {
      for (int i = 0; i < 3; i++) {
        sendBytes(lane, 30);
      }
    }

    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void blocksForAllPeersTogetherAreLimitedToEightFullQueues() {
    SendQueues.Totals totals = new SendQueues.Totals();
    Envelope half = Envelope.unsigned(Bytes.wrap(new byte[SMALL.blockBytes() / 2]));
    List<SendQueues> peers =
        Stream.generate(() -> new SendQueues(ANN.pkiId(), SMALL, totals, new RecordedEvents()))
            .limit(17)
            .toList();
    peers
        .subList(0, 15)
        .forEach(queues -> queues.offer(new QueuedMessage(Lane.BLOCKS, half), false));

    assertThat(peers.get(0).offer(new QueuedMessage(Lane.BLOCKS, half), false))
        .as("reaches the limit")
        .isTrue();
    assertThat(peers.get(1).offer(new QueuedMessage(Lane.BLOCKS, half), false))
        .as("exceeds the limit")
        .isFalse();
    assertThat(peers.get(16).offer(new QueuedMessage(Lane.BLOCKS, half), false))
        .as("empty queue")
        .isTrue();
    assertThat(peers.get(1).offer(new QueuedMessage(Lane.MEMBERSHIP, half), false))
        .as("another lane")
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, 0, true", "1, 99, true", "1, 100, false", "2, 1, false"})
  void blockLaneHasRoomWhileItIsLessThanHalfFull(int messages, int bytes, boolean hasRoom) {
    busyLink();

    IntStream.range(0, messages).forEach(_ -> sendBytes(Lane.BLOCKS, bytes));

    assertThat(node.connections.hasRoomForBlocks(ANN.pkiId())).isEqualTo(hasRoom);
    assertThat(node.connections.hasRoomForBlocks(ZOE.pkiId())).as("another peer").isTrue();
  }

  @Test
  void queuedMessagesAreReportedByPeerAndByLane() {
    busyLink();
    node.openInbound(ZOE);
    sendBytes(Lane.BLOCKS, 20);
    sendBytes(Lane.BLOCKS, 30);
    sendBytes(Lane.MEMBERSHIP, 10);

    assertThat(node.connections.queuedMessages()).isEqualTo(Map.of(ANN.pkiId(), 3));
    assertThat(node.connections.unsentBytes()).isEqualTo(50 + "first".length());
    assertThat(node.connections.usages())
        .contains(new ResourceUsage("messages in a send queue", 2, 3));
  }

  @Test
  void copiesOfABlockCountOnceTowardTheShareOfTheHeap() {
    node.connections.limitQueuedBlocks(30);
    List<Envelope> blocks =
        Stream.generate(() -> Envelope.unsigned(Bytes.wrap(new byte[20]))).limit(3).toList();

    for (Envelope block : blocks) {
      Stream.of(ANN, ZOE)
          .forEach(peer ->
              node.connections.send(
                  ConnectionsFixture.addressOf(peer), block, Lane.BLOCKS, node.now()));
    }

    assertThat(node.connections.queuedMessages()).isEqualTo(Map.of(ANN.pkiId(), 2, ZOE.pkiId(), 2));
    assertThat(node.rejections()).containsExactly(Rejection.LANE_FULL, Rejection.LANE_FULL);
  }

  @Test
  void messagesThatWaitForADialAreLimited() {
    for (int i = 0; i < 5; i++) {
      node.send(ANN, Lane.MEMBERSHIP, "heartbeat " + i);
    }

    assertThat(node.rejections()).containsExactly(Rejection.LANE_FULL, Rejection.LANE_FULL);
  }

  @Test
  void messagesAreCountedWhenTheyAreWritten() {
    LinkId link = busyLink();
    node.send(ANN, Lane.MEMBERSHIP, "alive");
    assertThat(node.events(MessageSent.class))
        .containsExactly(new MessageSent(ANN.pkiId(), Lane.BLOCKS, 5));

    makeWritable(link);

    assertThat(node.events(MessageSent.class))
        .containsExactly(
            new MessageSent(ANN.pkiId(), Lane.BLOCKS, 5),
            new MessageSent(ANN.pkiId(), Lane.MEMBERSHIP, 5));
  }
}
