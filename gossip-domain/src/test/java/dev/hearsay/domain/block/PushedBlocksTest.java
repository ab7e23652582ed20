// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.accept.ChannelBlocks;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.BlockRoute;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How pushed blocks are handled. */
class PushedBlocksTest {

  private static final Duration CHECK = Duration.ofMillis(1);

  private final BlockFixture fixture = new BlockFixture();
  private final Node node = fixture.node("node");

  @Test
  void pushedBlockIsVerifiedDeliveredForwardedAndOffered() {
    node.push(0);
    assertThat(node.delivered).as("before verification").isEmpty();
    fixture.advance(CHECK);

    assertThat(node.delivered).containsExactly(0L);
    assertThat(node.routes()).containsExactly(BlockRoute.PUSHED);
    assertThat(node.forwarded).containsExactly(0L);
    assertThat(node.store.numbers()).containsExactly(0L);
    assertThat(node.height()).isEqualTo(1);
    assertThat(node.rejections()).isEmpty();
    assertThat(node.blocks.status()).isEqualTo(new ChannelBlocks.Status(1, 1, 1, false));
  }

  @Test
  void deliveryEventNamesTheSenderAndTheTimeSinceArrival() {
    SignedMessage block = fixture.block(3);
    node.pushFrom("bringer", block);
    fixture.advance(CHECK);

    assertThat(node.events.of(GossipEvent.BlockDelivered.class))
        .containsExactly(
            new GossipEvent.BlockDelivered(
                BlockFixture.CHANNEL,
                3,
                BlockRoute.PUSHED,
                TestIdentities.pki("bringer"),
                ((Content.DataMessage) block.content()).payload().block().length(),
                CHECK));
  }

  @Test
  void blocksAreDeliveredInOrderOfArrival() {
    pushAndVerify(2, 0, 3, 1);

    assertThat(node.delivered).containsExactly(2L, 0L, 3L, 1L);
    assertThat(node.height()).isEqualTo(4);
  }

  @Test
  void duplicateBlockIsRejectedWithoutVerification() {
    pushAndVerify(0, 2);
    pushAndVerify(0, 2);

    assertThat(node.checks).isEqualTo(2);
    assertThat(node.delivered).containsExactly(0L, 2L);
    assertThat(node.forwarded).containsExactly(0L, 2L);
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK, Rejection.KNOWN_BLOCK);
  }

  @Test
  void identicalCopyIsRejectedWhileTheFirstIsBeingVerified() {
    SignedMessage block = fixture.block(0);
    node.push(block);
    node.push(block);
    fixture.advance(CHECK);

    assertThat(node.checks).isEqualTo(1);
    assertThat(node.delivered).containsExactly(0L);
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
  }

  @Test
  void blockIsDeliveredOnceIfTwoCopiesAreVerifiedAtTheSameTime() {
    pushAndVerify(0, 0);

    assertThat(node.checks).isEqualTo(2);
    assertThat(node.delivered).containsExactly(0L);
    assertThat(node.forwarded).containsExactly(0L);
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
  }

  @Test
  void blockThatFailsVerificationDoesNotBlockItsNumber() {
    node.push(fixture.forged(0));
    fixture.advance(CHECK);
    assertThat(node.rejections()).containsExactly(Rejection.BAD_BLOCK);
    assertThat(node.events.of(GossipEvent.Rejected.class).getFirst().detail()).startsWith("0: ");
    assertThat(node.store.numbers()).isEmpty();

    pushAndVerify(0);
    assertThat(node.delivered).containsExactly(0L);
  }

  @Test
  void validCopyIsDeliveredWhileAForgedOneIsBeingVerified() {
    node.checkDuration = Duration.ofMillis(50);
    node.push(fixture.forged(0));
    node.checkDuration = CHECK;
    pushAndVerify(0);

    assertThat(node.delivered).containsExactly(0L);
    fixture.advanceMillis(50);
    assertThat(node.rejections()).containsExactly(Rejection.BAD_BLOCK);
    assertThat(node.delivered).containsExactly(0L);
  }

  @Test
  void timeSinceFirstSightCountsFromTheFirstCopyOfABlock() {
    node.checkDuration = Duration.ofMillis(50);
    node.push(fixture.forged(0));
    fixture.advanceMillis(20);
    node.checkDuration = CHECK;
    pushAndVerify(0);

    assertThat(node.events.of(GossipEvent.BlockDelivered.class).getFirst().sinceFirstSight())
        .isEqualTo(Duration.ofMillis(21));
  }

  @Test
  void newBlocksAreRejectedWhileASubscriberLagsAndAcceptedLater() {
    node.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    node.push(0);
    assertThat(node.rejections()).containsExactly(Rejection.SUBSCRIBER_FULL);
    assertThat(node.checks).isZero();

    node.blocks.setAdmission(BlockAdmission.ALL, fixture.time.now());
    pushAndVerify(0);
    assertThat(node.delivered).containsExactly(0L);
  }

  @Test
  void missingBlocksAreAcceptedUntilASubscriberLagsTooFar() {
    pushAndVerify(1);

    node.blocks.setAdmission(BlockAdmission.NONE, fixture.time.now());
    node.push(0);
    assertThat(node.rejections()).containsExactly(Rejection.SUBSCRIBER_FULL);

    node.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    pushAndVerify(0);
    assertThat(node.delivered).containsExactly(1L, 0L);
  }

  @Test
  void blockInVerificationIsDeliveredEvenIfASubscriberStartsToLag() {
    node.push(0);
    node.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    fixture.advance(CHECK);

    assertThat(node.delivered).containsExactly(0L);
  }

  @Test
  void noBlockIsAcceptedAfterStop() {
    node.started().push(0);
    node.blocks.stop();
    fixture.advance(CHECK);
    node.push(1);
    node.publish(fixture.block(2));
    fixture.advance(Duration.ofSeconds(30));

    assertThat(node.delivered).isEmpty();
    assertThat(node.store.numbers()).isEmpty();
    assertThat(node.checks).isEqualTo(1);
    assertThat(fixture.time.pending()).isZero();
  }

  @Test
  void stoppedChannelReturnsItsShareOfOffersOnceAndFetchesNothing() {
    long all = node.memory.offersPerChannel();
    node.memory.channelJoined();
    node.memory.channelJoined();

    node.blocks.stop();
    node.blocks.stop();
    node.blocks.heightClaimed(5);
    node.receive(
        node.identity, GossipMessage.of(new Content.RemoteStateRequest(0, 0)), fixture.time.now());

    assertThat(node.memory.offersPerChannel()).isEqualTo(all / 2);
    assertThat(fixture.time.pending()).isZero();
  }

  @Test
  void copiesOfBlocksThatAreHeldOrInVerificationShowThatOthersPushAsWell() {
    for (long number = 0; number < 20; number++) {
      SignedMessage block = fixture.block(number);
      node.push(block);
      node.push(block);
      fixture.advance(CHECK);
      assertThat(node.blocks.status().getsManyCopies()).isFalse();
    }
    for (long number = 20; number < 60; number++) {
      SignedMessage block = fixture.block(number);
      node.push(block);
      node.push(block);
      fixture.advance(CHECK);
      node.push(block);
    }

    assertThat(node.blocks.status().getsManyCopies()).isTrue();
    node.has(LongStream.range(60, 76).toArray());
    assertThat(node.blocks.status().getsManyCopies()).as("after blocks without copies").isFalse();
  }

  @Test
  void onlyTheNextBlockIsAcceptedWhileMemoryIsShort() {
    pushAndVerify(2);
    node.blocks.setAdmission(BlockAdmission.NEXT, fixture.time.now());

    for (long number : new long[] {1, 4, 0, 1, 3}) {
      node.push(number);
      fixture.advance(CHECK);
    }

    assertThat(node.delivered).containsExactly(2L, 0L, 1L, 3L);
    assertThat(node.outOfOrder).isOne();
    assertThat(node.rejections()).hasSize(2).containsOnly(Rejection.WAITING_FOR_BLOCK);
  }

  private void pushAndVerify(long... numbers) {
    node.push(numbers);
    fixture.advance(CHECK);
  }
}
