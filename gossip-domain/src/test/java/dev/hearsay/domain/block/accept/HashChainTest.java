// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block.accept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture;
import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.testing.FakeCrypto;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Blocks of a fork, which are valid by themselves. Chain "a" is the right one. */
class HashChainTest {

  private final BlockFixture fixture = new BlockFixture();
  private final Node node = fixture.node("node");

  private SignedMessage a(long number) {
    return fixture.linked(number, "a", "a");
  }

  private SignedMessage b(long number) {
    return fixture.linked(number, "b", "b");
  }

  private void receive(SignedMessage... blocks) {
    for (SignedMessage block : blocks) {
      node.push(block);
      fixture.advanceMillis(1);
    }
  }

  @Test
  void blocksOfOneChainAreDeliveredInAnyOrder() {
    receive(a(3), a(0), a(2), a(1), a(4));

    assertThat(node.delivered).containsExactly(3L, 0L, 2L, 1L, 4L);
    assertThat(node.rejections()).isEmpty();
  }

  @Test
  void blockThatDoesNotContinueTheOneBeforeIsRejectedAndTheRightOneIsAccepted() {
    receive(a(0), a(1), b(2));
    assertThat(node.delivered).containsExactly(0L, 1L);
    assertThat(node.rejections()).containsExactly(Rejection.WRONG_PREVIOUS_HASH);

    receive(a(2));
    assertThat(node.delivered).containsExactly(0L, 1L, 2L);
  }

  @Test
  void rejectedBlockIsPulledFromAnotherPeer() {
    Node forked = fixture.node("forked");
    Node right = fixture.node("right");
    receive(a(0), a(1));
    forked.publish(b(2));
    right.publish(a(2));
    node.knows(forked, right).started();
    fixture.advance(Duration.ofSeconds(30));

    assertThat(node.delivered).containsExactly(0L, 1L, 2L);
    receive(a(3));
    assertThat(node.delivered).contains(3L);
  }

  @Test
  void blocksThatCameTooEarlyAreWithdrawnWhenTheyDoNotContinueTheLedger() {
    receive(a(0), b(2), b(3), b(5));
    receive(a(1));

    assertThat(node.withdrawn).containsExactly("2 to 3");
    assertThat(node.rejections()).containsExactly(Rejection.WRONG_PREVIOUS_HASH);
    assertThat(node.height()).isEqualTo(2);
    assertThat(node.store.numbers()).containsExactly(0L, 1L, 5L);

    receive(a(2), a(3), a(4), a(5));
    assertThat(node.withdrawn).containsExactly("2 to 3", "5 to 5");
    assertThat(node.delivered).containsExactly(0L, 2L, 3L, 5L, 1L, 2L, 3L, 4L, 5L);
    assertThat(node.height()).isEqualTo(6);
  }

  @Test
  void blockAboveAGapDoesNotDisplaceTheOneAfterIt() {
    receive(a(0), a(3), b(2));

    assertThat(node.delivered).containsExactly(0L, 3L);
    assertThat(node.withdrawn).isEmpty();
    receive(a(1), a(2));
    assertThat(node.height()).isEqualTo(4);
  }

  @Test
  void blockAfterTheLedgerOfAnEarlierRunMustContinueIt() {
    node.blocks.ledgerHeight(5, Bytes.utf8("a4"), fixture.time.now());
    receive(b(5), a(5));

    assertThat(node.delivered).containsExactly(5L);
    assertThat(node.rejections()).containsExactly(Rejection.WRONG_PREVIOUS_HASH);
  }

  @Test
  void blockThatArrivedBeforeTheLedgerOfAnEarlierRunIsKnownIsWithdrawn() {
    receive(b(5));
    node.blocks.ledgerHeight(5, Bytes.utf8("a4"), fixture.time.now());
    assertThat(node.withdrawn).containsExactly("5 to 5");

    receive(a(5));
    assertThat(node.height()).isEqualTo(6);
  }

  @Test
  void forkThatSpansTheEndOfTheLedgerIsWithdrawnAboveTheLedger() {
    receive(b(4), b(5), b(6));
    node.blocks.ledgerHeight(5, Bytes.utf8("a4"), fixture.time.now());
    assertThat(node.withdrawn).containsExactly("5 to 6");

    receive(a(5));
    assertThat(node.height()).isEqualTo(6);
    assertThat(node.delivered).containsExactly(4L, 5L, 6L, 5L);
  }

  @Test
  void blocksThatContinueTheLedgerAreNotWithdrawn() {
    receive(a(4), a(5), a(6));
    node.blocks.ledgerHeight(5, Bytes.utf8("a4"), fixture.time.now());

    assertThat(node.withdrawn).isEmpty();
    assertThat(node.height()).isEqualTo(7);
  }

  @Test
  void blocksBelowTheLowestGapAreNeverWithdrawn() {
    receive(b(0), b(1), b(2));
    node.blocks.ledgerHeight(2, Bytes.utf8("a1"), fixture.time.now());

    assertThat(node.withdrawn).isEmpty();
    assertThat(node.height()).isEqualTo(3);
  }

  @Test
  void firstBlockMayNameZerosInsteadOfTheGenesisBlock() {
    node.blocks.ledgerHeight(1, Bytes.utf8("a0"), fixture.time.now());
    Bytes zeros = Bytes.wrap(new byte[32]);
    receive(
        fixture.message(
            BlockFixture.CHANNEL,
            1,
            FakeCrypto.blockWith(BlockFixture.CHANNEL, 1, "a1", zeros.toUtf8())));

    assertThat(node.delivered).containsExactly(1L);
  }

  @Test
  void nothingIsComparedIfTheCryptoKnowsNoHashes() {
    receive(a(0), fixture.block(1), b(2), fixture.block(3));

    assertThat(node.delivered).containsExactly(0L, 1L, 2L, 3L);
  }
}
