// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.Ledger;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks which blocks of a ledger may be served. A backfilled block is stored before its signatures
 * can be verified, and a Fabric peer that receives a damaged one can be stuck for good.
 * Thread-safe.
 */
public final class VerifiedBlocks implements BlockReader {

  private final Ledger ledger;

  /** The blocks from {@link Ledger#first} up to this number, exclusive, are not verified yet. */
  private final AtomicLong first;

  /** Reads from a ledger which of its blocks were verified earlier. */
  public VerifiedBlocks(Ledger ledger) {
    this.ledger = ledger;
    this.first =
        new AtomicLong(
            ledger instanceof BackfillableLedger old ? old.firstVerified() : ledger.first());
  }

  /** Returns the number of the lowest block from which all blocks are verified. */
  public long first() {
    return first.get();
  }

  /** Records that the ledger has skipped to a block. */
  public void restartAt(long number) {
    first.set(number);
  }

  /** Records that a block is verified. Returns false unless it is directly below {@link #first}. */
  boolean add(long number) {
    return first.compareAndSet(number + 1, number);
  }

  /** Returns a stored block, unless it has not been verified yet. */
  @Override
  public Optional<Bytes> read(long number) {
    // A ledger may hold committed blocks below a gap.
    return isBelow(number, first())
        ? ledger.read(number).filter(block -> isBelow(number, ledger.first()))
        : ledger.read(number);
  }
}
