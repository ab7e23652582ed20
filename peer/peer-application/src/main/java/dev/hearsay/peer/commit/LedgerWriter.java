// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.port.Ledger;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a channel's blocks in a way that survives a full disk. A block that does not fit is kept
 * until {@link #recover} succeeds. A failed write can also lose earlier blocks, which are then
 * committed again, but the listeners see each block only once. Confined to the channel's loop.
 */
final class LedgerWriter {

  private final Ledger ledger;

  /** The action that retries the last failed append, or null if no append needs to be retried. */
  private @Nullable Runnable unstored;

  /** The ledger height at which {@link #unstored} was first attempted. */
  private long unstoredAt;

  /** The next blocks to pass to the listeners before and after the append. */
  private long nextCommitting;

  private long nextCommitted;

  LedgerWriter(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Notifies the listeners that a block is about to be appended, unless they have seen it. */
  void announce(long number, Runnable notifyCommitting) {
    if (!isBelow(number, nextCommitting)) {
      notifyCommitting.run();
      nextCommitting = number + 1;
    }
  }

  /**
   * Appends a block, and then notifies the listeners unless they have seen it.
   *
   * @throws LedgerWriteException if the ledger cannot store the block
   */
  void append(long number, Runnable appendToLedger, Runnable notifyCommitted) {
    unstored =
        () -> {
          write(appendToLedger);
          if (!isBelow(number, nextCommitted)) {
            nextCommitted = number + 1;
            notifyCommitted.run();
          }
        };
    unstoredAt = ledger.height();
    unstored.run();
    unstored = null; // Not reached if the append fails.
  }

  /** Makes the appended blocks durable. */
  void force() {
    write(ledger::force);
  }

  /**
   * Retries the append that has failed, if any.
   *
   * @throws LedgerWriteException if blocks still cannot be stored
   */
  void recover() {
    // If the failed write lost earlier blocks, appending this one would leave a gap.
    if (unstored != null && ledger.height() == unstoredAt) {
      unstored.run();
    }
    unstored = null;
    force();
  }

  private static void write(Runnable action) {
    try {
      action.run();
    } catch (UncheckedIOException failure) {
      throw new LedgerWriteException(failure);
    }
  }
}
