// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Blocks whose number is old, far ahead, or above the range of signed numbers. */
class OldAndFutureBlocksTest {

  private static final Duration CHECK = Duration.ofMillis(1);

  private final BlockFixture fixture = new BlockFixture();
  private final Node node = fixture.node("node");

  @Test
  void blockBelowTheLedgerHeightIsRejectedAsOld() {
    node.blocks.ledgerHeight(10, Bytes.EMPTY, fixture.time.now());
    node.push(9, 10);
    fixture.advance(CHECK);

    assertThat(node.rejections()).containsExactly(Rejection.OLD_BLOCK);
    assertThat(node.delivered).containsExactly(10L);
    assertThat(node.height()).isEqualTo(11);
  }

  @Test
  void blockInVerificationIsRejectedIfTheLedgerPassesIt() {
    node.push(3);
    node.blocks.ledgerHeight(10, Bytes.EMPTY, fixture.time.now());
    fixture.advance(CHECK);

    assertThat(node.delivered).isEmpty();
    assertThat(node.rejections()).containsExactly(Rejection.OLD_BLOCK);
    assertThat(node.height()).isEqualTo(10);
  }

  @Test
  void ledgerHeightClosesTheGapBelowDeliveredBlocks() {
    node.push(5, 6, 9);
    fixture.advance(CHECK);
    node.blocks.ledgerHeight(5, Bytes.EMPTY, fixture.time.now());
    assertThat(node.height()).isEqualTo(7);

    node.blocks.ledgerHeight(3, Bytes.EMPTY, fixture.time.now());
    assertThat(node.height()).isEqualTo(7);
  }

  @Test
  void blocksFarBehindADeliveredOneAreStillDelivered() {
    node.push(0, 10_000_000);
    fixture.advance(CHECK);
    node.push(1, 9_999_999);
    fixture.advance(CHECK);

    assertThat(node.delivered).containsExactly(0L, 10_000_000L, 1L, 9_999_999L);
    assertThat(node.givenUp).isEmpty();
    node.push(1, 9_999_999);
    assertThat(node.rejections()).containsExactly(Rejection.KNOWN_BLOCK, Rejection.KNOWN_BLOCK);
  }

  @Test
  void lowestMissingBlocksAreSkippedIfThereAreTooManyGaps() {
    Node small =
        fixture.node("small", BlockFixture.settings(BlockSettings.Checks.defaults(), 0, 3));
    small.push(0, 3, 5, 7);
    fixture.advance(CHECK);
    assertThat(small.givenUp).isEmpty();
    small.push(100);
    fixture.advance(CHECK);

    assertThat(small.delivered).containsExactly(0L, 3L, 5L, 7L, 100L);
    assertThat(small.height()).isEqualTo(4);
    assertThat(small.events.of(GossipEvent.BlocksSkipped.class))
        .containsExactly(new GossipEvent.BlocksSkipped(BlockFixture.CHANNEL, 3, 2));
    small.push(1, 4);
    fixture.advance(CHECK);
    assertThat(small.rejections()).containsExactly(Rejection.OLD_BLOCK);
    assertThat(small.delivered).endsWith(4L);
  }

  @Test
  void forgedBlockFarAheadSkipsNoBlocks() {
    Node small =
        fixture.node("small", BlockFixture.settings(BlockSettings.Checks.defaults(), 0, 10));
    small.push(fixture.forged(1_000_000));
    fixture.advance(CHECK);
    small.push(0);
    fixture.advance(CHECK);

    assertThat(small.delivered).containsExactly(0L);
    assertThat(small.events.of(GossipEvent.BlocksSkipped.class)).isEmpty();
  }

  @Test
  void numbersAboveTheSignedRangeAreDeliveredOnce() {
    for (long number :
        new long[] {
          Long.MAX_VALUE, Long.MIN_VALUE, BlockNumbers.HIGHEST - 1, BlockNumbers.HIGHEST
        }) {
      node.push(number);
      fixture.advance(CHECK);
      node.push(number);
      fixture.advance(CHECK);
    }

    assertThat(node.delivered)
        .containsExactly(
            Long.MAX_VALUE, Long.MIN_VALUE, BlockNumbers.HIGHEST - 1, BlockNumbers.HIGHEST);
    assertThat(node.rejections()).hasSize(4).containsOnly(Rejection.KNOWN_BLOCK);
  }

  @Test
  void highestPossibleHeightIsAccepted() {
    node.blocks.ledgerHeight(BlockNumbers.HIGHEST, Bytes.EMPTY, fixture.time.now());
    node.blocks.heightClaimed(BlockNumbers.HIGHEST);
    node.push(BlockNumbers.HIGHEST, BlockNumbers.HIGHEST - 1, BlockNumbers.HIGHEST);
    fixture.advance(CHECK);

    assertThat(node.delivered).containsExactly(BlockNumbers.HIGHEST);
    assertThat(node.height()).isEqualTo(BlockNumbers.HIGHEST);
  }

  @Test
  void blockOutsideTheStoreWindowIsDeliveredButNotStored() {
    Node likeFabric =
        fixture.node("fabric", BlockFixture.settings(BlockSettings.Checks.defaults(), 10, 1_000));
    likeFabric.push(20);
    fixture.advance(CHECK);
    likeFabric.push(9, 10);
    fixture.advance(CHECK);

    assertThat(likeFabric.rejections()).isEmpty();
    assertThat(likeFabric.delivered).containsExactly(20L, 9L, 10L);
    assertThat(likeFabric.store.numbers()).containsExactly(10L, 20L);
    likeFabric.push(9);
    assertThat(likeFabric.rejections()).containsExactly(Rejection.KNOWN_BLOCK);
    likeFabric.push(25);
    fixture.advance(CHECK);
    assertThat(likeFabric.store.numbers()).containsExactly(20L, 25L);
  }
}
