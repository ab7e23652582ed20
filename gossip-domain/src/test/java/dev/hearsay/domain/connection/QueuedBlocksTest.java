// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.connection;

import static dev.hearsay.domain.connection.ConnectionsFixture.ANN;
import static dev.hearsay.domain.connection.ConnectionsFixture.ZOE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.event.ResourceUsage;
import dev.hearsay.domain.id.BlockId;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.TagRules;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Blocks for a peer whose link is busy. */
final class QueuedBlocksTest {

  private static final ChannelId CHANNEL = ChannelId.of("trade");

  private final ConnectionsFixture node =
      new ConnectionsFixture(
          ConnectionSettings.defaults().withLanes(new ConnectionSettings.Lanes(2, 1_000, 1_000)));
  private final LinkId link = node.openInbound(ANN);

  @BeforeEach
  void linkIsBusyWithBlockZero() {
    node.comm.written(link).clear();
    node.comm.busy.add(link);
    push(0);
  }

  private static GossipMessage message(Content content) {
    return new GossipMessage(0, CHANNEL, TagRules.tagFor(content), content);
  }

  private static Content.Payload payload(long number) {
    return new Content.Payload(number, Bytes.utf8("block"), List.of());
  }

  private static Content pushOf(long number) {
    return new Content.DataMessage(payload(number));
  }

  private static Content rangeOf(long number) {
    return new Content.RemoteStateResponse(List.of(payload(number)));
  }

  private void push(long number) {
    node.connections.send(ConnectionsFixture.addressOf(ANN), message(pushOf(number)), node.now());
  }

  private void respond(Content content) {
    node.connections.respond(node.infoOf(link, ANN), message(content), node.now());
  }

  private List<Content> drain() {
    node.comm.busy.remove(link);
    node.connections.writable(link, node.now());
    return node.comm.written(link).stream()
        .map(envelope -> node.codec.messageOf(envelope).content())
        .toList();
  }

  private List<Long> beingSent() {
    return LongStream.range(0, 10)
        .filter(number -> node.connections.isSending(ANN.pkiId(), new BlockId(number, CHANNEL)))
        .boxed()
        .toList();
  }

  @Test
  void queuedBlocksAreReportedForTheirPeer() {
    assertThat(node.connections.hasRoomForBlocks(ANN.pkiId())).isTrue();
    assertThat(node.connections.queuedMessages()).isEmpty();

    push(1);

    assertThat(node.connections.hasRoomForBlocks(ANN.pkiId())).isFalse();
    assertThat(node.connections.queuedMessages()).isEqualTo(Map.of(ANN.pkiId(), 1));
    assertThat(node.connections.usages())
        .contains(new ResourceUsage("messages in a send queue", 1, 2));
  }

  @Test
  void blockIsBeingSentUntilTheLinkHasTakenIt() {
    push(1);
    respond(rangeOf(2));
    Envelope pulled = Envelope.unsigned(node.codec.encode(message(pushOf(3))));
    respond(new Content.DataUpdate(7, List.of(pulled), PullType.BLOCK));
    assertThat(beingSent()).containsExactly(0L, 1L, 2L, 3L);

    drain();

    assertThat(beingSent()).isEmpty();
  }

  @Test
  void otherPeersAndChannelsAreNotAffected() {
    assertThat(node.connections.isSending(ZOE.pkiId(), new BlockId(0, CHANNEL))).isFalse();
    assertThat(node.connections.isSending(ANN.pkiId(), new BlockId(0, ChannelId.of("other"))))
        .isFalse();
  }

  @Test
  void blockThatWaitsForAnotherPeerCountsOnlyIfPushesWaitForThisPeerToo() {
    node.comm.busy.add(node.openInbound(ZOE));
    LongStream.of(7, 8)
        .forEach(number ->
            node.connections.send(
                ConnectionsFixture.addressOf(ZOE), message(pushOf(number)), node.now()));
    assertThat(beingSent()).containsExactly(0L);

    push(1);

    assertThat(beingSent()).containsExactly(0L, 1L, 8L);
  }

  @Test
  void sameBlockIsNeverQueuedTwice() {
    push(0);
    push(1);
    push(1);
    respond(rangeOf(1));
    respond(rangeOf(2));
    push(2);

    assertThat(drain()).containsExactly(pushOf(0), rangeOf(2), pushOf(1));
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void requestedBlockOvertakesAFullQueueOfPushes() {
    push(1);
    push(2);
    push(3);

    respond(rangeOf(3));

    assertThat(drain()).containsExactly(pushOf(0), rangeOf(3), pushOf(1), pushOf(2));
    assertThat(node.rejections()).containsExactly(Rejection.LANE_FULL);
  }
}
