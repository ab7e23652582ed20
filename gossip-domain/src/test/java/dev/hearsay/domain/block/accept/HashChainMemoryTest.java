// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

import static dev.hearsay.domain.block.accept.HashChain.MAX_GAPS;
import static dev.hearsay.domain.block.accept.HashChain.MAX_RECENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.state.DeliveredBlocks;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which hashes the chain keeps, as shown by the forged blocks that it detects. */
class HashChainMemoryTest {

  private static final Bytes FORGED = Bytes.utf8("forged");

  private final DeliveredBlocks delivered = new DeliveredBlocks(Integer.MAX_VALUE);
  private final HashChain chain = new HashChain(delivered);

  @Test
  void recentBlockIsComparedWithItsNumberAndBothNeighbors() {
    delivered.ledgerHolds(10);
    chain.remember(5, link(5));

    assertThat(chain.problemWith(5, link(5))).isEmpty();
    assertThat(chain.problemWith(5, new BlockLink(FORGED, hash(4))))
        .contains("another block with this number is known");
    assertThat(detectsForgeryAfter(5)).isTrue();
    assertThat(detectsForgeryBefore(5)).isTrue();
  }

  @Test
  void blockInsideARunIsRecognizedOnlyWhileItIsRecent() {
    deliver(4, 5, 6);
    assertThat(detectsForgeryAfter(5)).isTrue();

    displaceRecentBlocks();

    assertThat(detectsForgeryAfter(5)).isFalse();
  }

  @Test
  void onlyTheEndsOfARunThatGrewUpwardAreKept() {
    deliver(4, 5, 6);

    assertThatOnlyTheEndsAreKept(4, 6);
  }

  @Test
  void onlyTheEndsOfARunThatGrewDownwardAreKept() {
    deliver(6, 5, 4);

    assertThatOnlyTheEndsAreKept(4, 6);
  }

  @Test
  void onlyTheEndsOfTwoJoinedRunsAreKept() {
    deliver(4, 6, 5);

    assertThatOnlyTheEndsAreKept(4, 6);
  }

  @Test
  void hashesAreKeptForTheLowestGapsOnly() {
    long lastKept = deliverWithGaps(MAX_GAPS);
    deliver(lastKept + 3);
    displaceRecentBlocks();

    assertThat(detectsForgeryBefore(lastKept)).isTrue();
    assertThat(detectsForgeryAfter(lastKept)).isTrue();
    assertThat(detectsForgeryBefore(lastKept + 3)).isFalse();
    assertThat(detectsForgeryAfter(lastKept + 3)).isFalse();
  }

  @Test
  void gapsThatTheLedgerHasClosedMakeRoomForNewOnes() {
    long last = deliverWithGaps(MAX_GAPS);
    ledgerGrowsTo(last + 1);
    deliver(last + 10);
    displaceRecentBlocks();

    assertThat(detectsForgeryBefore(last + 10)).isTrue();
    assertThat(detectsForgeryAfter(last + 10)).isTrue();
  }

  @Test
  void onlyTheLastHashOfAGrowingLedgerIsKept() {
    ledgerGrowsTo(5);
    ledgerGrowsTo(6);

    assertThat(detectsForgeryAfter(4)).isFalse();
    assertThat(detectsForgeryAfter(5)).isTrue();
  }

  @Test
  void withdrawnBlocksAreForgottenAndTheirNeighborsAreNot() {
    deliver(2, 3, 6, 7, 10, 11);

    delivered.remove(new BlockRange(6, 8));
    chain.remove(new BlockRange(6, 8));

    assertThat(detectsForgeryBefore(6)).isFalse();
    assertThat(detectsForgeryAfter(7)).isFalse();
    assertThat(detectsForgeryAfter(2)).isTrue();
    assertThat(detectsForgeryBefore(11)).isTrue();
  }

  private void assertThatOnlyTheEndsAreKept(long first, long last) {
    displaceRecentBlocks();

    assertThat(LongStream.rangeClosed(first, last).filter(this::detectsForgeryBefore))
        .containsExactly(first);
    assertThat(LongStream.rangeClosed(first, last).filter(this::detectsForgeryAfter))
        .containsExactly(last);
  }

  /** Whether the block before {@code number} is rejected if it has the wrong hash. */
  private boolean detectsForgeryBefore(long number) {
    return chain.problemWith(number - 1, new BlockLink(FORGED, hash(number - 2))).isPresent();
  }

  /** Whether the block after {@code number} is rejected if it has the wrong previous hash. */
  private boolean detectsForgeryAfter(long number) {
    return chain.problemWith(number + 1, new BlockLink(hash(number + 1), FORGED)).isPresent();
  }

  private void deliver(long... numbers) {
    for (long number : numbers) {
      delivered.add(number);
      chain.add(number, link(number));
    }
  }

  /** Delivers every third block, and returns the last number. */
  private long deliverWithGaps(int count) {
    long[] numbers = LongStream.iterate(3, number -> number + 3).limit(count).toArray();
    deliver(numbers);
    return numbers[count - 1];
  }

  private void ledgerGrowsTo(long height) {
    delivered.ledgerHolds(height);
    chain.ledgerEndsWith(height, hash(height - 1));
  }

  private void displaceRecentBlocks() {
    LongStream.range(1_000_000, 1_000_000 + MAX_RECENT)
        .forEach(number -> chain.remember(number, link(number)));
  }

  private static BlockLink link(long number) {
    return new BlockLink(hash(number), hash(number - 1));
  }

  private static Bytes hash(long number) {
    return Bytes.utf8("hash " + number);
  }
}
