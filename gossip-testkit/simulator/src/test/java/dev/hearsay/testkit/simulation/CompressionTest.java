// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Lane;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.pull.PullTopic;
import dev.hearsay.testkit.memory.ZeroRunCompressor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Blocks are compressed only for nodes that accept it, and always arrive unchanged. */
@org.junit.jupiter.api.Tag("slow")
class CompressionTest extends SimulatedChannelFixture {
  private static final int SIZE = 1_000_000;

  private final BlockCompression format =
      new BlockCompression(new ZeroRunCompressor(), simulation.codec());
  private final Map<String, Long> receivedBytes = new HashMap<>();
  private final Map<Long, Bytes> ledger = new HashMap<>();

  @BeforeEach
  void countBytes() {
    simulation.listen(
        new SimulationListener() {
          @Override
          public void sent(SentMessage sent) {
            if (Lane.of(sent.content()) == Lane.BLOCKS) {
              receivedBytes.merge(sent.receiver(), (long) sent.envelope().weight(), Long::sum);
            }
          }
        });
  }

  @Test
  @org.junit.jupiter.api.Tag("smoke")
  void pushedBlockIsCompressed() {
    SignedMessage block = publish(1, SIZE / 10);

    assertDelivered(block);
    assertThat(copiesSentToTarget()).isBetween(0.1, 0.12);
  }

  @Test
  void incompressibleBlockIsSentAsItIs() {
    assertDelivered(publish(1, SIZE));
    assertThat(copiesSentToTarget()).isBetween(1.0, 1.02);
  }

  @Test
  void nodeWithCompressionOffSendsPlainBlocks() {
    restartWithoutCompression(publisher);

    assertDelivered(publish(1, 0));
    fetchUpTo(1);
    assertThat(copiesSentToTarget()).isBetween(2.0, 2.02);
  }

  @Test
  void nodeWithCompressionOffStillAcceptsIt() {
    restartWithoutCompression(target);

    assertDelivered(publish(1, 0));
    assertThat(copiesSentToTarget()).isLessThan(0.1);
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void nodeThatMissedCommittedBlocksGetsThemCompressedFromALedger() {
    observer.kill();
    Networks.isolate(simulation, target);
    commitAt(publisher, 10);

    simulation.network().rejoinAll();

    assertThat(simulation.runUntil(() -> blocksAt(target).size() == 10, Duration.ofMinutes(1)))
        .isPresent();
    assertThat(copiesSentToTarget()).isBetween(1.0, 1.2);
    observer.start();
    simulation.bootstrap(observer, publisher);
    channel.join(observer, channel.config(1));
  }

  @Test
  @org.junit.jupiter.api.Tag("slow")
  void fabricPeerPullsPlainBlocksThatHaveLeftTheHeap() {
    commitAt(target, 10);
    becomeMember(mallory);
    PullTopic topic = PullTopic.blocksOf(CHANNEL);

    mallory.sendAtOnce(
        simulation
            .unsigned(topic.message(new Content.GossipHello(7, Bytes.EMPTY, PullType.BLOCK)))
            .envelope());
    mallory.send(
        topic.message(new Content.DataRequest(7, List.of(Bytes.utf8("1")), PullType.BLOCK)));

    assertThat(target.usages())
        .filteredOn(usage -> usage.name().equals("bytes of cached blocks"))
        .singleElement()
        .matches(usage -> usage.used() < 2 * SIZE);
    assertThat(mallory.received(Content.DataDigest.class).getLast().digests()).hasSize(10);
    assertThat(mallory.received(Content.DataUpdate.class).getLast().data())
        .containsExactly(block(1, SIZE / 10).envelope());
  }

  @Test
  void fabricPeerGetsPlainRanges() {
    commitAt(target, 1);

    mallory.send(new GossipMessage(7, CHANNEL, Tag.CHAN_OR_ORG, new RemoteStateRequest(1, 1)));

    assertThat(mallory.received(RemoteStateResponse.class))
        .containsExactly(new RemoteStateResponse(List.of(stored(1))));
  }

  @Test
  void rangeForTheApplicationIsCompressedOnlyInTransit() {
    commitAt(publisher, 2);
    receivedBytes.clear();

    assertThat(fetchUpTo(2)).isEqualTo(new Reply.Fetched(List.of(stored(1), stored(2))));
    assertThat(copiesSentToTarget()).isBetween(0.2, 0.22);
  }

  @Test
  void rangeThatWouldNotFitInMemoryIsRejected() {
    commitAt(publisher, 2);
    execute(target, new Command.LimitMemory(1 << 30, 1 << 30, 1 << 30, 2 * SIZE));

    assertThat(fetchUpTo(2)).isEqualTo(new Reply.Disconnected(publisher.pkiId()));
    assertThat(rejections(target, publisher.pkiId())).contains(Rejection.OVERSIZED_MESSAGE);
  }

  @Test
  void rangesShareTheMemoryForDecompression() {
    execute(target, new Command.LimitMemory(1 << 30, 1 << 30, 1 << 30, 2 * SIZE));
    fetchFromMallory();
    Envelope first = responseWith(declaringMore(0));
    fetchFromMallory();
    Envelope second = responseWith(declaringMore(0));

    mallory.sendAtOnce(first);
    mallory.send(second);
    long later = fetchFromMallory();
    mallory.send(responseWith(declaringMore(0)));

    assertRejected(mallory, Rejection.OVERLOADED);
    assertThat(target.replies().to(later)).contains(new Reply.Fetched(List.of(stored(1))));
  }

  @Test
  void rangeWithAWrongDeclaredSizeIsRejected() {
    long ticket = fetchFromMallory();

    mallory.send(responseWith(declaringMore(1)));

    assertRejected(mallory, Rejection.BAD_BLOCK);
    assertThat(target.replies().to(ticket)).contains(new Reply.Disconnected(idOf(mallory)));
  }

  @Test
  void blockWithAWrongDeclaredSizeIsRejected() {
    for (int extra : List.of(-1, 1, 200 * SIZE, 0)) {
      mallory.send(
          BlockMessages.encode(simulation.codec(), CHANNEL, declaringMore(extra)).envelope());
    }

    assertRejected(mallory, Rejection.BAD_BLOCK, Rejection.BAD_BLOCK, Rejection.OVERSIZED_MESSAGE);
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  private void restartWithoutCompression(SimulatedNode node) {
    node.kill();
    node.configureFeatures(settings -> settings.compresses = false);
    node.start();
    simulation.bootstrap(node, observer);
    channel.join(node, channel.config(1));
    simulation.run(Duration.ofSeconds(30));
    await(channel::isFormed);
    receivedBytes.clear();
  }

  private long fetchFromMallory() {
    int earlier = mallory.received(RemoteStateRequest.class).size();
    long ticket =
        target.command(
            new Command.FetchBlocks(
                CHANNEL,
                new PeerAddress(idOf(mallory), new Endpoint("mallory:7051")),
                new RemoteStateRequest(1, 1)));
    await(() -> mallory.received(RemoteStateRequest.class).size() > earlier);
    return ticket;
  }

  private Envelope responseWith(Payload block) {
    long nonce = mallory.received().getLast().nonce();
    Content range = new RemoteStateResponse(List.of(block));
    return simulation
        .unsigned(new GossipMessage(nonce, CHANNEL, Tag.CHAN_OR_ORG, range))
        .envelope();
  }

  private Payload declaringMore(int extraBytes) {
    Payload honest = format.encode(block(1, SIZE / 10)).orElseThrow();
    ByteBuffer header = ByteBuffer.wrap(honest.privateData().getFirst().toArray());
    header.putInt(Integer.BYTES, BlockCompression.declaredBytes(honest) + extraBytes);
    return new Payload(1, honest.block(), List.of(Bytes.wrap(header.array())));
  }

  /** Returns a block that consists of zeros, except for so many evenly spread random bytes. */
  private SignedMessage block(long number, int randomBytes) {
    byte[] data = new byte[SIZE];
    new Random(number).nextBytes(data);
    for (int start = 0; start < SIZE; start += 1_000) {
      Arrays.fill(data, start + randomBytes / 1_000, start + 1_000, (byte) 0);
    }
    ledger.put(number, simulation.authority().newBlock(CHANNEL, number, Bytes.wrap(data)));
    return BlockMessages.encode(simulation.codec(), CHANNEL, stored(number));
  }

  private Payload stored(long number) {
    return new Payload(number, Objects.requireNonNull(ledger.get(number)), List.of());
  }

  private SignedMessage publish(long number, int randomBytes) {
    SignedMessage block = block(number, randomBytes);
    execute(publisher, new Command.Gossip(block));
    return block;
  }

  private void commitAt(SimulatedNode node, long last) {
    node.serveBlocks(CHANNEL, number -> Optional.ofNullable(ledger.get(number)));
    execute(node, new Command.RequireEveryBlock(CHANNEL, true));
    for (long number = 1; number <= last; number++) {
      node.command(new Command.Gossip(block(number, SIZE / 10)));
    }
    execute(node, new Command.UpdateLedgerHeight(CHANNEL, last + 1));
    simulation.run(Duration.ofSeconds(30));
  }

  private Reply fetchUpTo(long last) {
    return execute(
        target,
        new Command.FetchBlocks(
            CHANNEL,
            new PeerAddress(publisher.pkiId(), publisher.self().internalEndpoint()),
            new RemoteStateRequest(1, last)));
  }

  private void assertDelivered(SignedMessage block) {
    await(() -> !blocksAt(target).isEmpty());
    assertThat(target.replies().delivered().getFirst().signed()).isEqualTo(block);
  }

  private double copiesSentToTarget() {
    return receivedBytes.getOrDefault(target.name(), 0L) / (double) SIZE;
  }
}
