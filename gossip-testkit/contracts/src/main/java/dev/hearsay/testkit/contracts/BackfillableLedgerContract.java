// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.port.BackfillableLedger;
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
  void prependingDoesNotChangeTheConfiguration() {
    try (BackfillableLedger ledger = open()) {
      ledger.append(2, block(2), true);
      prepend(ledger, 1, 0);
      assertThat(ledger.configuration()).contains(block(2));
    }
  }

  @Test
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
}
