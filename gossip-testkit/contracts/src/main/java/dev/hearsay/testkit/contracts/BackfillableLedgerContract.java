// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Contract tests for {@link BackfillableLedger}: the ledger grows backward without gaps. */
public abstract class BackfillableLedgerContract extends LedgerContract {

  @Override
  protected abstract BackfillableLedger open();

  private static void prepend(BackfillableLedger ledger, long... numbers) {
    for (long number : numbers) {
      assertThat(ledger.prepend(number, block(number)))
          .as("the result of prepend(%s)", number)
          .isTrue();
    }
  }

  @Test
  @DisplayName("prepended blocks extend the ledger and survive a restart")
  void prependedBlocksExtendTheLedgerAndSurviveARestart() {
    try (BackfillableLedger ledger = open()) {
      append(ledger, 4, 5);
      prepend(ledger, 3, 2);
      append(ledger, 6);
      assertHas(ledger, 2, 7);
    }
    try (BackfillableLedger ledger = open()) {
      prepend(ledger, 1, 0);
      assertHas(ledger, 0, 7);
    }
  }

  @Test
  @DisplayName("only the block directly below first() is prepended")
  void onlyTheBlockDirectlyBelowTheFirstIsPrepended() {
    try (BackfillableLedger ledger = open()) {
      append(ledger, 2);
      assertThat(ledger.prepend(0, block(0))).as("the result of prepend(0)").isFalse();
      assertThat(ledger.prepend(2, block(0))).as("the result of prepend(2)").isFalse();
      prepend(ledger, 1, 0);
      assertThat(ledger.prepend(-1, block(0))).as("the result of prepend(-1)").isFalse();
      assertHas(ledger, 0, 3);
    }
  }

  @Test
  @DisplayName("prepending does not change the configuration")
  void prependingDoesNotChangeTheConfiguration() {
    try (BackfillableLedger ledger = open()) {
      ledger.append(2, block(2), true);
      prepend(ledger, 1, 0);
      assertThat(ledger.configuration()).contains(block(2));
      ledger.force();
    }
    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.configuration()).as("after a restart").contains(block(2));
    }
  }

  @Test
  @DisplayName("after a gap, prepending continues below the new first block")
  void ledgerThatHasRestartedAtALaterBlockIsBackfilledFromThere() {
    try (BackfillableLedger ledger = open()) {
      append(ledger, 3, 4);
      prepend(ledger, 2);
      append(ledger, 7);
      assertThat(ledger.prepend(1, block(1))).as("the result of prepend(1)").isFalse();
      assertThat(ledger.first()).isEqualTo(7);
      while (ledger.first() != 0) {
        prepend(ledger, ledger.first() - 1);
      }
      assertHas(ledger, 0, 8);
    }
  }

  @Test
  @DisplayName("a block that prepend refuses is not stored")
  void refusedBlockIsNotStored() {
    try (BackfillableLedger ledger = open()) {
      append(ledger, 5);
      prepend(ledger, 4);

      for (long number : new long[] {2, 6, 7}) {
        assertThat(ledger.prepend(number, block(number)))
            .as("the result of prepend(%s)", number)
            .isFalse();
        assertLacks(ledger, number);
      }
      assertHas(ledger, 4, 6);
    }
  }

  @Test
  @DisplayName("prepend treats block numbers as unsigned")
  void prependedNumbersAreUnsigned() {
    try (BackfillableLedger ledger = open()) {
      append(ledger, Long.MIN_VALUE + 1);

      prepend(ledger, Long.MIN_VALUE, Long.MAX_VALUE);

      assertHas(ledger, Long.MAX_VALUE, Long.MIN_VALUE + 2);
    }
  }

  @Test
  @DisplayName("a prepended block is stored byte for byte, whether binary, a view, or large")
  void prependedBlocksAreStoredExactly() {
    List<Bytes> blocks =
        List.of(Buffers.binary(Buffers.LARGE, 0), Buffers.view(block(1)), Buffers.binary(300, 2));
    try (BackfillableLedger ledger = open()) {
      append(ledger, 4);
      prepend(ledger, 3);
      for (int number = 2; number >= 0; number--) {
        assertThat(ledger.prepend(number, blocks.get(number))).isTrue();
      }
    }
    try (BackfillableLedger ledger = open()) {
      assertHasBlocks(ledger, 3);
      for (int number = 2; number >= 0; number--) {
        assertThat(ledger.read(number)).as("read(%s)", number).contains(blocks.get(number));
      }
    }
  }

  // ---- verification

  /**
   * Returns whether the ledger can replace a prepended block. The default is true. A node whose
   * ledger cannot do so stops verifying backfilled blocks at the first invalid one.
   */
  protected boolean replacesBlocks() {
    return true;
  }

  @Test
  @DisplayName("firstAppended() is empty, or separates prepended from appended blocks")
  void firstAppendedSeparatesPrependedFromAppendedBlocks() {
    try (BackfillableLedger ledger = open()) {
      backfill(ledger);
    }
    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.firstAppended()).isIn(OptionalLong.empty(), OptionalLong.of(4));
    }
  }

  /** Appends blocks 4 and 5, and prepends the others. */
  private static void backfill(BackfillableLedger ledger) {
    ledger.append(4, block(4), true);
    append(ledger, 5);
    prepend(ledger, 3, 2, 1, 0);
  }

  private static void backfillUnverified(BackfillableLedger ledger) {
    backfill(ledger);

    assertFirstVerified(ledger, 4);
  }

  private static void assertFirstVerified(BackfillableLedger ledger, long number) {
    assertThat(ledger.firstVerified()).as("firstVerified()").isEqualTo(number);
  }

  @Test
  @DisplayName("appended blocks count as verified")
  void appendedBlocksAreVerified() {
    try (BackfillableLedger ledger = open()) {
      append(ledger, 4, 5);
      assertFirstVerified(ledger, 4);
    }
    try (BackfillableLedger ledger = open()) {
      assertFirstVerified(ledger, 4);
    }
  }

  @Test
  @DisplayName("prepended blocks stay unverified after a restart")
  void prependedBlocksAreUnverifiedAfterARestart() {
    try (BackfillableLedger ledger = open()) {
      backfillUnverified(ledger);
    }
    try (BackfillableLedger ledger = open()) {
      assertFirstVerified(ledger, 4);
    }
  }

  @Test
  @DisplayName("markVerified covers the blocks from its number onward, and no others")
  void markedBlocksAreVerified() {
    try (BackfillableLedger ledger = open()) {
      backfillUnverified(ledger);

      ledger.markVerified(2);

      assertFirstVerified(ledger, 2);
    }
    try (BackfillableLedger ledger = open()) {
      // A lost record is harmless, because the node verifies the blocks again.
      assertThat(ledger.firstVerified()).as("firstVerified() after a restart").isBetween(2L, 4L);
    }
  }

  @Test
  @DisplayName("markVerified ignores a number that is not in the ledger")
  void markOutsideTheLedgerIsIgnored() {
    try (BackfillableLedger ledger = open()) {
      backfillUnverified(ledger);
      ledger.markVerified(3);
      assertFirstVerified(ledger, 3);

      for (long number : new long[] {6, -1}) {
        ledger.markVerified(number);
        assertFirstVerified(ledger, 3);
      }

      append(ledger, 9);
      ledger.markVerified(7);
      prepend(ledger, 8, 7);
      assertFirstVerified(ledger, 9);
    }
  }

  @Test
  @DisplayName("blocks that are prepended into a gap are unverified")
  void marksDoNotCoverALaterGap() {
    try (BackfillableLedger ledger = open()) {
      backfillUnverified(ledger);
      ledger.markVerified(0);
      assertFirstVerified(ledger, 0);

      append(ledger, 9);
      prepend(ledger, 8);

      assertFirstVerified(ledger, 9);
    }
  }

  @Test
  @DisplayName("replace durably stores the block if it returns true, and nothing otherwise")
  void resultOfReplaceSaysWhetherTheBlockWasStored() {
    Bytes repaired = Bytes.concat(List.of(block(3), Bytes.utf8(" with other metadata")));
    boolean isStored;
    try (BackfillableLedger ledger = open()) {
      backfill(ledger);
      assertHas(ledger, 0, 6);

      isStored = ledger.replace(3, repaired);

      assertThat(ledger.read(3)).contains(isStored ? repaired : block(3));
    }
    try (BackfillableLedger ledger = open()) {
      assertThat(ledger.read(3)).as("after a restart").contains(isStored ? repaired : block(3));
      assertHasBlocks(ledger, 0, 1, 2, 4, 5);
      assertThat(ledger.configuration()).contains(block(4));
    }
  }

  @Test
  @DisplayName("replacing a block does not verify the blocks below it")
  void blocksBelowAReplacedBlockStayUnverified() {
    try (BackfillableLedger ledger = open()) {
      backfillUnverified(ledger);

      assertThat(ledger.replace(3, block(3)))
          .as("the result of replace(3)")
          .isEqualTo(replacesBlocks());

      assertThat(ledger.firstVerified()).as("firstVerified()").isBetween(3L, 4L);
    }
  }
}
