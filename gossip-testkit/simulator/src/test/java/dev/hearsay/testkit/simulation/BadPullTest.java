// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.DataRequest;
import dev.hearsay.domain.message.Content.GossipHello;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.Rejection;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Invalid messages in a pull of blocks are rejected, and valid blocks are still pulled. The
 * domain's {@code PullRejectionsTest} has the rules that apply to every kind of pull.
 */
class BadPullTest extends SimulatedChannelFixture {

  private static final long UNKNOWN_NONCE = 4_711;

  private int hellos;

  @BeforeEach
  void malloryIsAMemberOfTheChannel() {
    becomeMember(mallory);
  }

  @Test
  void unsolicitedPullMessagesAreRejected() {
    mallory.send(messages.digest(UNKNOWN_NONCE, 1, 3));
    mallory.send(messages.update(UNKNOWN_NONCE, messages.block(1)));
    mallory.send(messages.request(UNKNOWN_NONCE, 1, 3));

    assertRejected(mallory, Rejection.UNSOLICITED, Rejection.UNSOLICITED, Rejection.UNSOLICITED);
    assertThat(blocksAt(target)).isEmpty();
    assertThat(mallory.received(DataRequest.class)).isEmpty();
  }

  @Test
  void thousandUnsolicitedDigestsAreRejected() {
    Envelope digest = messages.unsigned(messages.digest(UNKNOWN_NONCE, 1, 100));

    mallory.send(Collections.nCopies(1_000, digest));

    assertThat(rejections(target, idOf(mallory)))
        .hasSize(1_000)
        .containsOnly(Rejection.UNSOLICITED);
    assertThat(mallory.isConnected()).isTrue();
  }

  @Test
  void unsolicitedMessagesDoNotEndARound() {
    long nonce = awaitHello();

    mallory.send(messages.digest(nonce + 1, 1, 1));
    mallory.send(messages.digest(nonce, 1, 1));
    mallory.send(messages.digest(nonce, 2, 2));
    mallory.send(messages.update(nonce + 1, messages.block(1)));
    assertThat(blocksAt(target)).isEmpty();
    mallory.send(messages.update(nonce, messages.block(1)));

    assertRejected(mallory, Rejection.UNSOLICITED, Rejection.UNSOLICITED, Rejection.UNSOLICITED);
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void thousandOfferedBlocksAreRequestedInPortions() {
    long nonce = offer(1, 1_000);

    mallory.send(messages.update(nonce, messages.block(50), messages.block(1)));

    assertRejected(mallory);
    assertThat(mallory.received(DataRequest.class).getFirst().digests()).hasSizeBetween(50, 512);
    assertThat(blocksAt(target)).containsExactlyInAnyOrder(50L, 1L);
  }

  @Test
  void itemsThatAreNoBlockNumbersAreRejectedAndTheOthersRequested() {
    long nonce = awaitHello();
    List<Bytes> names =
        List.of(Bytes.utf8("seven"), Bytes.EMPTY, Bytes.utf8("-1"), Bytes.utf8("7"));

    mallory.send(messages.of(new Content.DataDigest(nonce, names, PullType.BLOCK)));

    assertThat(rejections(target, idOf(mallory)))
        .hasSize(3)
        .containsOnly(Rejection.UNEXPECTED_ELEMENT);
    assertThat(mallory.received(DataRequest.class).getFirst().digests())
        .containsExactly(Bytes.utf8("7"));
  }

  @Test
  void offeredBlockThatNeverArrivesDelaysNoOther() {
    offer(1, 50);

    for (long number = 1; number <= 20; number++) {
      channel.publish(publisher, number);
    }
    await(() -> blocksAt(target).size() == 20);

    assertRejected(mallory);
    assertThat(mallory.received(DataRequest.class)).isNotEmpty();
  }

  @Test
  void invalidBlockInAnUpdateDoesNotHideAValidOne() {
    long nonce = offer(1, 2);

    mallory.send(messages.update(nonce, messages.invalidBlock(1), messages.block(2)));
    assertThat(blocksAt(target)).containsExactly(2L);
    channel.publish(publisher, 1);
    await(() -> blocksAt(target).contains(1L));

    assertRejected(mallory, Rejection.BAD_BLOCK);
  }

  @Test
  void itemsThatAreNoBlocksOfTheChannelDoNotHideAValidOne() {
    long nonce = offer(1, 4);
    GossipMessage elsewhere = new ScriptedMessages(simulation, ChannelId.of("elsewhere")).block(1);
    List<Envelope> items =
        List.of(
            messages.unsigned(elsewhere),
            messages.unsigned(messages.hello(1)),
            Envelope.unsigned(Bytes.hex("ffffffff")),
            messages.unsigned(messages.block(4)));

    mallory.send(messages.of(new Content.DataUpdate(nonce, items, PullType.BLOCK)));

    assertRejected(
        mallory,
        Rejection.UNEXPECTED_ELEMENT,
        Rejection.UNEXPECTED_ELEMENT,
        Rejection.MALFORMED_MESSAGE);
    assertThat(blocksAt(target)).containsExactly(4L);
  }

  @Test
  void updateWithTooManyBlocksIsRejectedAndTheBlocksArriveFromOthers() {
    long nonce = offer(1, 1);

    mallory.send(messages.update(nonce, messages.block(1), messages.block(2)));
    assertRejected(mallory, Rejection.TOO_MANY_ELEMENTS);
    channel.publish(publisher, 1);
    await(() -> blocksAt(target).contains(1L));
  }

  @Test
  void peerWithoutAStateInfoMayNotPull() {
    ScriptedPeer silent = peer("silent", Networks.ORG1);
    silent.connect(target);

    silent.send(messages.hello(1));
    assertRejected(silent, Rejection.NOT_ELIGIBLE);
    becomeMember(silent);
    mallory.send(messages.block(1));
    silent.send(messages.hello(2));
    silent.send(messages.request(2, 1, 1));

    assertThat(silent.received(Content.DataUpdate.class)).hasSize(1);
  }

  @Test
  void peerOfAnOrganizationOutsideTheChannelMayNotPull() {
    mallory.send(messages.block(1));

    foreignPeer.send(messages.hello(1));
    foreignPeer.send(messages.request(1, 1, 1));

    assertRejected(foreignPeer, Rejection.NOT_IN_CHANNEL, Rejection.NOT_IN_CHANNEL);
    assertThat(foreignPeer.received(Content.Pull.class))
        .noneMatch(message -> message.type() == PullType.BLOCK);
  }

  /** Waits for the next hello to Mallory, and returns its nonce. */
  private long awaitHello() {
    await(() -> blockHellos().size() > hellos);
    hellos = blockHellos().size();
    return blockHellos().getLast().nonce();
  }

  private List<GossipHello> blockHellos() {
    return mallory.received(GossipHello.class).stream()
        .filter(hello -> hello.type() == PullType.BLOCK)
        .toList();
  }

  /** Offers blocks in response to the next hello, and waits until they are requested. */
  private long offer(long first, long last) {
    long nonce = awaitHello();
    mallory.send(messages.digest(nonce, first, last));
    assertThat(mallory.received(DataRequest.class)).isNotEmpty();
    return nonce;
  }
}
