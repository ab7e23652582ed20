// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.history;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import org.jspecify.annotations.Nullable;

/**
 * The first block of a ledger that is being backfilled, which is where fetching continues and the
 * audit ends. Confined to the loop of old blocks.
 */
final class LedgerStart {

  private final BackfillableLedger ledger;
  private final SignatureAudit audit;
  private final MessageCryptoService crypto;

  private long first;

  /** The hashes in the first block, or null if they have to be read from the ledger. */
  private @Nullable BlockLink firstLink;

  LedgerStart(BackfillableLedger ledger, SignatureAudit audit, MessageCryptoService crypto) {
    this.ledger = ledger;
    this.audit = audit;
    this.crypto = crypto;
  }

  /** Reads the first block again if a skip or a failed write may have changed it. */
  void refresh(boolean afterFailure) {
    long stored = ledger.first();
    if (stored != first || afterFailure) {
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
}
