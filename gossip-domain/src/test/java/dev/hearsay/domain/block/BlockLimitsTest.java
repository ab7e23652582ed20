// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.pull.PullSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Limits for blocks in verification and for stored blocks, in total and per peer. */
class BlockLimitsTest {

  private static final Duration CHECK = Duration.ofMillis(1);

  private final BlockFixture fixture = new BlockFixture();
  private final Node node = fixture.node("node");

  @Test
  void concurrentVerificationsAreLimitedPerBlockAndInTotal() {
    Node small = nodeWith(new BlockSettings.Checks(1_000, 2, 3, 1_000_000));
    small.push(0, 0, 0, 0);
    small.push(1, 2);
    assertThat(small.rejections()).containsExactly(Rejection.OVERLOADED, Rejection.OVERLOADED);

    fixture.advance(CHECK);
    small.push(2);
    fixture.advance(CHECK);
    assertThat(small.delivered).containsExactly(0L, 1L, 2L);
  }

  @Test
  void forgedBlocksOfOnePeerDoNotDisplaceBlocksOfOthers() {
    Node small = nodeWith(new BlockSettings.Checks(1_000, 8, 3, 1_000_000));
    for (long number = 0; number < 8; number++) {
      small.pushFrom("flooder", fixture.forged(number));
    }
    assertThat(small.rejections()).hasSize(4).containsOnly(Rejection.OVERLOADED);

    small.push(0, 4, 5, 6, 7);
    fixture.advance(CHECK);
    assertThat(small.delivered).containsExactly(0L, 4L, 5L, 6L, 7L);
    small.pushFrom("flooder", fixture.block(1));
    fixture.advance(CHECK);
    assertThat(small.delivered).endsWith(1L);
  }

  @Test
  void onlyOneCopyOfABlockPerPeerIsVerifiedAtATime() {
    node.pushFrom("flooder", fixture.forged(0));
    node.pushFrom("flooder", fixture.forged(0));
    assertThat(node.rejections()).containsExactly(Rejection.OVERLOADED);

    node.push(0);
    fixture.advance(CHECK);
    assertThat(node.delivered).containsExactly(0L);
  }

  @Test
  void largeBlocksOfOnePeerDoNotDisplaceBlocksOfOthers() {
    Node small = nodeWith(new BlockSettings.Checks(10_000, 100, 3, 3_000));
    for (long number = 0; number < 3; number++) {
      small.pushFrom("flooder", fixture.block(number, 900));
    }
    assertThat(small.rejections()).containsExactly(Rejection.OVERLOADED);

    small.push(fixture.block(2, 900));
    fixture.advance(CHECK);
    assertThat(small.delivered).containsExactly(0L, 1L, 2L);
  }

  @Test
  void bytesInVerificationAreLimitedExceptForASingleLargeBlock() {
    Node small = nodeWith(new BlockSettings.Checks(1_000, 10, 3, 100));
    small.push(fixture.block(0, 500));
    small.push(1);
    assertThat(small.rejections()).containsExactly(Rejection.OVERLOADED);

    fixture.advance(CHECK);
    small.push(1);
    fixture.advance(CHECK);
    assertThat(small.delivered).containsExactly(0L, 1L);
  }

  @Test
  void blocksThatReachTheByteLimitsExactlyAreVerifiedAndOneMoreIsNot() {
    SignedMessage first = fixture.block(0, 500);
    int size = first.envelope().weight();
    Node small = nodeWith(new BlockSettings.Checks(size, 10, 3, 2L * size));

    small.push(first);
    small.push(fixture.block(1, 500));
    small.push(2);

    assertThat(small.checks).isEqualTo(2);
    assertThat(small.rejections()).containsExactly(Rejection.OVERLOADED);
  }

  @Test
  void oversizedBlockIsRejectedWithoutVerification() {
    Node small = nodeWith(new BlockSettings.Checks(100, 10, 3, 10_000));
    small.push(fixture.block(0, 100));

    assertThat(small.rejections()).containsExactly(Rejection.OVERSIZED_MESSAGE);
    assertThat(small.checks).isZero();
  }

  @Test
  void storedBytesAreLimitedAndTheLowestBlocksAreEvicted() {
    Node small =
        fixture.node(
            "small",
            BlockSettings.defaults()
                .with(settings ->
                    settings.store = new BlockSettings.Store(1_000, settings.store.ttl(), 0)));
    for (int number = 0; number < 20; number++) {
      small.push(fixture.block(number, 200));
      fixture.advance(CHECK);
      assertThat(small.store.bytes()).isLessThanOrEqualTo(1_000);
    }

    assertThat(small.delivered).hasSize(20);
    assertThat(small.store.numbers()).containsExactly(16L, 17L, 18L, 19L);
    small.push(fixture.block(20, 1_000));
    fixture.advance(CHECK);
    assertThat(small.delivered).endsWith(20L);
    assertThat(small.store.numbers()).as("too large to be stored").doesNotContain(20L);
  }

  @Test
  void blocksAreOfferedFor100PullIntervalsAndRejectedAsKnownAfterwards() {
    node.started().push(0);
    fixture.advance(PullSettings.defaults().pullInterval().multipliedBy(99));
    assertThat(node.store.numbers()).containsExactly(0L);

    fixture.advance(PullSettings.defaults().pullInterval().multipliedBy(3));
    assertThat(node.store.numbers()).isEmpty();
    assertThat(node.store.bytes()).isZero();
    node.push(0);
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
  }

  private Node nodeWith(BlockSettings.Checks checks) {
    return fixture.node("small", BlockFixture.settings(checks, 0, 100));
  }

  @Test
  void rejectionWithoutDetailNamesOnlyTheBlock() {
    node.overloaded = true;
    node.push(fixture.block(7));
    fixture.advanceMillis(5);

    assertThat(node.events.of(GossipEvent.Rejected.class))
        .extracting(GossipEvent.Rejected::detail)
        .containsExactly("7");
  }
}
