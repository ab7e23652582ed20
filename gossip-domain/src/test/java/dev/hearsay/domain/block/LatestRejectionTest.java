// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.block;

import static dev.hearsay.domain.block.BlockFixture.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.block.BlockFixture.Node;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.BlockMessages;
import dev.hearsay.domain.testing.FakeCrypto;
import dev.hearsay.domain.testing.TestIdentities;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A channel remembers why it rejected the block that it waits for. */
final class LatestRejectionTest {

  private static final int LIMIT = 10_000;
  private static final BlockSettings SETTINGS =
      BlockFixture.settings(new BlockSettings.Checks(LIMIT, 100, 3, 1_000_000), 0, 1_000);

  enum Route {
    PUSH,
    PULL,
    RANGE
  }

  private final BlockFixture fixture = new BlockFixture();
  private final Node source = fixture.node("source").started();
  private final Node node = fixture.node("node", SETTINGS).knows(source).started();

  LatestRejectionTest() {
    push(fixture.linked(0, "main", "main"));
    node.commit(1);
  }

  private void push(SignedMessage block) {
    node.push(block);
    fixture.advanceMillis(1);
  }

  private void assertRejected(SignedMessage block, Route route, Rejection reason) {
    assertThat(node.blocks.latestRejectionOf(1)).isEmpty();
    switch (route) {
      case PUSH -> node.push(block);
      case PULL -> assertThat(source.publish(block)).isEmpty();
      case RANGE -> {
        source.ledger.put(1L, BlockMessages.payloadOf(block).block());
        node.statedHeights.put(source, 2L);
        node.blocks.heightClaimed(2);
      }
    }
    fixture.advance(Duration.ofSeconds(15));

    assertThat(node.blocks.latestRejectionOf(1)).contains(reason);
  }

  @ParameterizedTest
  @EnumSource
  void forgedBlock(Route route) {
    assertRejected(fixture.forged(1), route, Rejection.BAD_BLOCK);
  }

  @ParameterizedTest
  @EnumSource
  void blockUnderAnUnknownConfiguration(Route route) {
    SignedMessage block = fixture.message(CHANNEL, 1, FakeCrypto.blockUnder(1, CHANNEL, 1));
    assertRejected(block, route, Rejection.EARLY_BLOCK);
  }

  @ParameterizedTest
  @EnumSource
  void blockOfAFork(Route route) {
    assertRejected(fixture.linked(1, "fork", "fork"), route, Rejection.WRONG_PREVIOUS_HASH);
  }

  @ParameterizedTest
  @EnumSource(names = {"PUSH", "PULL"})
  void oversizedBlock(Route route) {
    assertRejected(fixture.block(1, LIMIT), route, Rejection.OVERSIZED_MESSAGE);
  }

  @Test
  void messageThatTheTransportRejectsCountsOnlyWhileItsSenderOwesTheBlock() {
    PkiId sender = TestIdentities.pki("source");
    node.blocks.sentOversized(sender);
    assertThat(node.blocks.latestRejectionOf(1)).isEmpty();

    node.statedHeights.put(source, 2L);
    source.ledger.put(1L, BlockMessages.payloadOf(fixture.block(1)).block());
    source.readDuration = Duration.ofHours(1);
    node.blocks.heightClaimed(2);
    fixture.advance(Duration.ofSeconds(15));
    node.blocks.sentOversized(TestIdentities.pki("other"));
    assertThat(node.blocks.latestRejectionOf(1)).isEmpty();

    node.blocks.sentOversized(sender);
    assertThat(node.blocks.latestRejectionOf(1)).contains(Rejection.OVERSIZED_MESSAGE);
  }

  @ParameterizedTest
  @EnumSource
  void failingCryptoAdapter(Route route) {
    node.adapterFailsFor = _ -> true;
    assertRejected(fixture.block(1), route, Rejection.CRYPTO_ADAPTER_FAILED);
  }

  @ParameterizedTest
  @EnumSource
  void busyNode(Route route) {
    node.overloaded = true;
    assertRejected(fixture.block(1), route, Rejection.OVERLOADED);
  }

  @Test
  void laterReasonReplacesAnyReasonButAWrongPreviousHash() {
    push(fixture.forged(1));
    push(fixture.block(1, LIMIT));
    assertThat(node.blocks.latestRejectionOf(1)).contains(Rejection.OVERSIZED_MESSAGE);

    push(fixture.linked(1, "fork", "fork"));
    push(fixture.forged(1));
    assertThat(node.blocks.latestRejectionOf(1)).contains(Rejection.WRONG_PREVIOUS_HASH);
  }

  @Test
  void duplicateOfACopyThatIsBeingVerifiedIsNoReason() {
    push(fixture.forged(1));
    SignedMessage again = fixture.forged(1);
    node.push(again);
    node.push(again);

    assertThat(node.blocks.latestRejectionOf(1)).contains(Rejection.BAD_BLOCK);
  }

  @Test
  void aboveAGapOnlyTheFirstRequiredAndTheFirstWantedBlockHaveAReason() {
    node.blocks.require(new RequiredBlocks(5, true, 9, 0), fixture.time.now());
    push(fixture.linked(4, "fork", "fork"));
    push(fixture.linked(5, "main", "main"));
    assertThat(node.rejections()).containsExactly(Rejection.WRONG_PREVIOUS_HASH);
    assertThat(node.blocks.latestRejectionOf(5)).isEmpty();

    for (long number = 5; number <= 10; number++) {
      push(fixture.forged(number));
      assertThat(node.blocks.latestRejectionOf(number).isPresent())
          .isEqualTo(number == 5 || number == 9);
    }
  }
}
