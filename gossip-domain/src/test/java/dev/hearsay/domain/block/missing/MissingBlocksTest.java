// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.missing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockAdmission;
import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.block.BlockName;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When missing blocks start a pull. */
class MissingBlocksTest {

  private static final Duration TIMEOUT = Duration.ofMillis(100);
  private static final Duration ROUND = Duration.ofMillis(42);

  private final BlockFixture fixture = new BlockFixture();
  private final Node b = fixture.node("b");
  private final Node a = fixture.node("a").knows(b).started();

  private int hellos() {
    return fixture.sent(Content.GossipHello.class).size();
  }

  @Test
  void gapIsPulledAfterTheGapTimeout() {
    b.has(0, 1, 2);
    a.push(0, 2);
    fixture.advance(TIMEOUT);
    assertThat(hellos()).isZero();

    fixture.advance(ROUND);
    assertThat(a.delivered).containsExactly(0L, 2L, 1L);
    assertThat(hellos()).isEqualTo(1);
  }

  @Test
  void gapThatIsClosedByAPushIsNotPulled() {
    b.has(0, 1);
    a.push(1);
    fixture.advanceMillis(50);
    a.push(0);
    fixture.advanceMillis(500);

    assertThat(hellos()).isZero();
  }

  @Test
  void shortGapsBetweenReorderedPushesAreNotPulled() {
    for (long number = 0; number < 200; number += 2) {
      a.push(number + 1);
      fixture.advanceMillis(10);
      a.push(number);
      fixture.advanceMillis(1);
    }

    assertThat(a.delivered).hasSize(200);
    assertThat(hellos()).isZero();
  }

  @Test
  void blockInVerificationIsNotMissing() {
    b.has(0, 1);
    a.checkDuration = Duration.ofMillis(400);
    a.push(0);
    a.checkDuration = Duration.ofMillis(1);
    a.push(1);
    fixture.advanceMillis(450);

    assertThat(a.delivered).containsExactly(1L, 0L);
    assertThat(hellos()).isZero();
  }

  @Test
  void blockThatFailsVerificationIsPulled() {
    b.has(0, 1);
    a.checkDuration = Duration.ofMillis(400);
    a.push(fixture.forged(0));
    a.checkDuration = Duration.ofMillis(1);
    a.push(1);
    fixture.advance(Duration.ofMillis(400).plus(TIMEOUT).plus(ROUND));

    assertThat(a.delivered).containsExactly(1L, 0L);
  }

  @Test
  void greaterHeightOfAnotherPeerStartsAPull() {
    b.has(0, 1, 2);
    a.blocks.heightClaimed(3);
    fixture.advance(TIMEOUT.plus(ROUND));

    assertThat(a.delivered).containsExactly(0L, 1L, 2L);
    assertThat(hellos()).isEqualTo(1);
  }

  @Test
  void heightThatIsAlreadyReachedStartsNoPull() {
    a.push(0, 1);
    fixture.advanceMillis(10);
    a.blocks.heightClaimed(2);
    fixture.advance(Duration.ofSeconds(3));

    assertThat(hellos()).isZero();
  }

  @Test
  void pullIsRepeatedUntilTheMissingBlockIsDelivered() {
    a.blocks.heightClaimed(1);
    fixture.advanceMillis(300);
    assertThat(a.delivered).isEmpty();

    b.has(0);
    fixture.advance(Duration.ofSeconds(1));
    assertThat(a.delivered).containsExactly(0L);
  }

  @Test
  void falseHeightCausesNoMoreThanTheRegularRounds() {
    b.has(0);
    a.push(0);
    a.blocks.heightClaimed(Long.MIN_VALUE);
    fixture.advance(Duration.ofSeconds(20));
    int before = hellos();
    for (int i = 0; i < 400; i++) {
      a.blocks.heightClaimed(Long.MIN_VALUE + i);
      fixture.advanceMillis(100);
    }

    assertThat(before).isLessThanOrEqualTo(10);
    assertThat(hellos() - before).isBetween(9, 11);
  }

  @Test
  void gapIsPulledSoonDespiteAFalseHeight() {
    a.blocks.heightClaimed(1_000_000);
    fixture.advance(Duration.ofSeconds(30));
    b.has(0, 1, 2);
    a.push(0, 2);
    fixture.advance(TIMEOUT.plus(ROUND).plusMillis(1_000));

    assertThat(a.delivered).contains(1L);
  }

  @Test
  void permanentGapDoesNotDelayThePullOfAnotherGap() {
    a.push(10);
    fixture.advance(Duration.ofSeconds(60));
    b.has(11, 12, 13);
    a.push(11, 13);
    fixture.advance(TIMEOUT.plus(ROUND).plusMillis(200));

    assertThat(a.delivered).contains(12L);
  }

  @Test
  void requestsForMissingBlocksDoNotWaitForASilentPeer() {
    Node silent = fixture.node("silent");
    a.knows(silent);
    fixture.lost = message -> message.to().equals("silent");
    b.has(0, 1);
    a.push(1);
    fixture.advance(TIMEOUT.plus(ROUND));

    assertThat(a.delivered).containsExactly(1L, 0L);
  }

  @Test
  void lateDigestIsAcceptedOnce() {
    Node slow = fixture.node("slow");
    a.knows(slow);
    fixture.lost = message -> message.to().equals("slow");
    b.has(0, 1);
    a.push(1);
    fixture.advance(TIMEOUT.plus(ROUND));
    Content.GossipHello hello =
        (Content.GossipHello)
            fixture.sent.stream()
                .filter(m -> m.to().equals("slow"))
                .findFirst()
                .orElseThrow()
                .content();
    Content.DataDigest late =
        new Content.DataDigest(hello.nonce(), List.of(BlockName.of(0)), hello.type());

    a.receive(slow, late);
    assertThat(a.rejections()).isEmpty();
    a.receive(slow, late);
    assertThat(a.rejections()).containsExactly(Rejection.UNSOLICITED);
  }

  @Test
  void pullIsRepeatedUntilThereIsAPeer() {
    Node lonely = fixture.node("lonely").started();
    lonely.push(1);
    fixture.advance(Duration.ofSeconds(1));
    b.has(0, 1);
    lonely.knows(b);
    fixture.advance(Duration.ofSeconds(2));

    assertThat(lonely.delivered).containsExactly(1L, 0L);
  }

  @Test
  void onlyGapsBelowDeliveredBlocksArePulledWhileASubscriberLags() {
    b.has(0, 1, 2, 3, 4, 5);
    a.push(2, 4);
    fixture.advanceMillis(1);
    a.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    fixture.advance(Duration.ofSeconds(20));

    assertThat(a.delivered).containsExactly(2L, 4L, 0L, 1L, 3L);
  }

  @Test
  void nothingIsPulledWhileASubscriberLagsWithoutGaps() {
    b.has(0, 1);
    a.push(0);
    fixture.advanceMillis(1);
    a.blocks.setAdmission(BlockAdmission.MISSING, fixture.time.now());
    a.blocks.heightClaimed(2);
    fixture.advance(Duration.ofSeconds(3));

    assertThat(hellos()).isZero();
  }

  @Test
  void largeBacklogIsPulledInConsecutiveUpdates() {
    BlockSettings d = BlockSettings.defaults();
    long blocks = 300;
    Node source = fixture.node("source", d);
    for (long number = 0; number < blocks; number++) {
      source.publish(fixture.block(number, 200_000));
    }
    Node target = fixture.node("target").knows(source).started();
    target.blocks.heightClaimed(blocks);
    fixture.advance(Duration.ofSeconds(3));

    assertThat(target.delivered).as("60 MB in answers of 16 MiB").hasSize((int) blocks);
    assertThat(target.height()).isEqualTo(blocks);
  }
}
