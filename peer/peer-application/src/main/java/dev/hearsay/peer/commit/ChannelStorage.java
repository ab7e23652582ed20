// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static dev.hearsay.domain.id.BlockNumbers.higher;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.peer.NoLedger;
import dev.hearsay.peer.history.VerifiedBlocks;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The open ledger of one channel. This is the only part of the {@link Committer} that asks what
 * kind of ledger it is. Thread-safe.
 *
 * @param verified the stored blocks that may be served to other peers
 */
record ChannelStorage(Ledger ledger, VerifiedBlocks verified) {

  /**
   * Opens a channel's ledger and passes it to its new owner, the committer. If the ledger or the
   * owner throws a {@link SetupException}, tries once more with a replacement. The ledger of
   * another chain is never replaced. A ledger is closed if its owner cannot be created.
   */
  static <T> T open(JoinBlock start, LedgerStore store, Function<ChannelStorage, T> newOwner) {
    try {
      return handOver(store.open(start), newOwner);
    } catch (ForeignChainException refused) {
      throw refused;
    } catch (SetupException unusable) {
      return handOver(store.replace(start, unusable), newOwner);
    }
  }

  private static <T> T handOver(Ledger ledger, Function<ChannelStorage, T> newOwner) {
    try {
      return newOwner.apply(new ChannelStorage(ledger, new VerifiedBlocks(ledger)));
    } catch (Throwable unusable) {
      Closer.closeAfter(unusable, ledger);
      throw unusable;
    }
  }

  /** See {@link Committer#isStored}. */
  boolean isStored() {
    return !(ledger instanceof NoLedger);
  }

  /** See {@link Committer#storageProblem}. */
  String problem() {
    return ledger instanceof NoLedger none ? none.problem() : "";
  }

  Optional<BackfillableLedger> backfillable() {
    return ledger instanceof BackfillableLedger older ? Optional.of(older) : Optional.empty();
  }

  /**
   * Returns the number of the first block after the backfilled ones, or {@code lowest} if that is
   * higher. A ledger that may consist entirely of backfilled blocks gives its height.
   */
  long endOfBackfilled(long lowest) {
    OptionalLong appended =
        backfillable().map(BackfillableLedger::firstAppended).orElseGet(OptionalLong::empty);
    if (appended.isPresent()) {
      return higher(lowest, appended.getAsLong());
    }
    // In any other ledger, only a recorded configuration shows that the later blocks were appended.
    boolean mayBeBackfilled = backfillable().isPresent() && ledger.configuration().isEmpty();
    return mayBeBackfilled ? ledger.height() : lowest;
  }
}
