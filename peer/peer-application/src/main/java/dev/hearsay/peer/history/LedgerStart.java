// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The first block of a ledger that is being backfilled, which is where fetching continues and the
 * audit ends. Both of them also record here whether the disk is failing, because a failed write can
 * change the first block. Confined to the loop of old blocks.
 */
final class LedgerStart {

  private final BackfillableLedger ledger;
  private final SignatureAudit audit;
  private final MessageCryptoService crypto;

  private long first;

  /** The hashes in the first block, or null if they have to be read from the ledger. */
  private @Nullable BlockLink firstLink;

  private @Nullable String diskProblem;

  LedgerStart(BackfillableLedger ledger, SignatureAudit audit, MessageCryptoService crypto) {
    this.ledger = ledger;
    this.audit = audit;
    this.crypto = crypto;
  }

  /** Reads the first block again if a skip or a failed write may have changed it. */
  void refresh() {
    long stored = ledger.first();
    if (stored != first || diskProblem != null) {
      first = stored;
      firstLink = null;
    }
    if (firstLink == null && !isLedgerEmpty()) {
      firstLink = linkAt(first);
    }
  }

  /** Stores a block as the new first block, and returns whether the ledger has accepted it. */
  boolean prepend(long number, Bytes block, BlockLink link) {
    boolean isStored = ledger.prepend(number, block);
    if (isStored) {
      first = number;
      firstLink = link;
    }
    return isStored;
  }

  /** Returns the number of the first block, which is also the number of missing blocks. */
  long first() {
    return first;
  }

  BlockLink firstLink() {
    return firstLink == null ? linkAt(first) : firstLink;
  }

  BlockLink linkAt(long number) {
    return crypto.linkOf(audit.read(number));
  }

  boolean isLedgerEmpty() {
    return first == ledger.height();
  }

  /**
   * Returns whether no source could prove an earlier block. Besides block 0, this is true of a
   * block 1 that does not contain the hash of block 0.
   */
  boolean isComplete() {
    boolean lacksPreviousHash =
        firstLink != null && (firstLink.hasZerosAsPrevious() || !firstLink.isKnown());
    return first == 0 || (first == 1 && lacksPreviousHash);
  }

  void diskFailed(UncheckedIOException failure) {
    String message = failure.getMessage();
    diskProblem = message == null || message.isEmpty() ? failure.toString() : message;
  }

  /** Records a problem, or clears it before the next attempt if {@code problem} is null. */
  void setDiskProblem(@Nullable String problem) {
    diskProblem = problem;
  }

  /** Returns why the ledger could not be read or written, or null. */
  @Nullable String diskProblem() {
    return diskProblem;
  }
}
