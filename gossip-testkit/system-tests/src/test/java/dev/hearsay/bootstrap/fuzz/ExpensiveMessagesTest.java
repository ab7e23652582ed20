// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.fuzz;

import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.channelHeader;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.envelope;
import static dev.hearsay.bootstrap.fuzz.ChannelUnderTest.payload;
import static dev.hearsay.bootstrap.fuzz.Protobufs.field;
import static dev.hearsay.bootstrap.fuzz.Protobufs.repeat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.bootstrap.embed.EmbeddedNode;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.bootstrap.node.SmallNode;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.wire.common.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A peer sends expensive messages to a node process with a small heap, which keeps working. */
@Timeout(300)
@org.junit.jupiter.api.Tag("slow")
@org.junit.jupiter.api.Tag("slow")
class ExpensiveMessagesTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");
  private static final int SIZE = 4 << 20;

  /** Each takes the number of the next block, because only that block would be verified. */
  private static List<LongFunction<GossipMessage>> expensiveMessages() {
    Bytes unknownFields = Protobufs.unknownFields(SIZE / 5);
    Bytes emptyElements = repeat(field(1, Bytes.EMPTY), SIZE / 2);
    Bytes notText = repeat(Bytes.hex("ff"), SIZE);
    List<Envelope> emptyEnvelopes = Collections.nCopies(250_000, Envelope.unsigned(Bytes.EMPTY));
    return List.of(
        number -> block(number, unknownFields),
        number -> block(number, field(Block.DATA_FIELD_NUMBER, emptyElements)),
        number -> block(number, withEmptySignatures(number)),
        number -> new GossipMessage(number, CHANNEL, Tag.CHAN_ONLY, privateData(unknownFields)),
        number -> new GossipMessage(number, CHANNEL, Tag.CHAN_ONLY, privateData(emptyElements)),
        number ->
            new GossipMessage(
                number, new ChannelId(notText), Tag.CHAN_ONLY, privateData(Bytes.EMPTY)),
        number -> GossipMessage.of(new Content.MembershipResponse(emptyEnvelopes, List.of())),
        number ->
            new GossipMessage(
                0,
                CHANNEL,
                Tag.CHAN_AND_ORG,
                new Content.DataRequest(number, List.of(notText), PullType.BLOCK)),
        number -> GossipMessage.of(new Content.Acknowledgement("中".repeat(SIZE / 3))));
  }

  private static Bytes withEmptySignatures(long number) {
    Bytes transaction = envelope(payload(channelHeader(0), Bytes.EMPTY), Bytes.utf8("signature"));
    return ChannelUnderTest.blockOf(
        number, List.of(transaction), repeat(field(2, Bytes.EMPTY), SIZE / 2));
  }

  private static GossipMessage block(long number, Bytes block) {
    Content content = new Content.DataMessage(new Content.Payload(number, block, List.of()));
    return new GossipMessage(0, CHANNEL, Tag.CHAN_AND_ORG, content);
  }

  private static Content privateData(Bytes collections) {
    return new Content.PrivateDataMessage(
        new Content.PrivatePayload("secrets", "chaincode", "tx", Bytes.utf8("x"), 1, collections));
  }

  @Test
  void nodeStoresTheBlockThatFollowsEachExpensiveMessage(@TempDir Path directory)
      throws IOException {
    NodeFolder files = new NodeFolder(directory);
    String channel = files.channel(CHANNEL.toString());
    Path genesis = Path.of(channel.substring(channel.indexOf('=') + 1));
    BlockMaker orderer = BlockMaker.open("OrdererMSP", files.orderer().resolveSibling(""), genesis);
    try (SmallNode node = SmallNode.start(files, channel);
        EmbeddedNode sender =
            EmbeddedNode.member("Org1MSP", files.peer(1).mspFolder().resolveSibling(""))
                .endpoint("localhost:0")
                .bootstrap(files.value("peer.gossip.endpoint"))
                .channel(genesis)
                .start()) {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> !sender.service().peersOfChannel(CHANNEL).isEmpty());
      var member = sender.service().peers().getFirst();
      PeerAddress address = new PeerAddress(member.pkiId(), member.preferredEndpoint());

      long height = 1;
      for (LongFunction<GossipMessage> expensive : expensiveMessages()) {
        sender.service().send(expensive.apply(height), address);
        sender.publish(orderer.next("valid").serialized());
        long expected = ++height;
        await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> !node.isAlive() || node.height(CHANNEL) == expected);
        assertThat(node.isAlive()).as(node.output()).isTrue();
      }
    }
  }
}
