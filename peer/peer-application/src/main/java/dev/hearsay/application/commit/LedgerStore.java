// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.peer.NoLedger;

/**
 * The port through which a node opens the {@link Ledger} of each of its channels. The node closes
 * the ledgers.
 *
 * <p>The default methods describe a store that the operator has asked for: its ledgers are
 * backfilled, and a problem with one of them stops the node.
 */
@FunctionalInterface
public interface LedgerStore {

  /**
   * Opens the ledger of a channel that the node is about to join. The ledger is either empty or
   * contains earlier blocks of this channel.
   *
   * @throws SetupException if the ledger cannot be used
   */
  Ledger open(JoinBlock channel);

  /** Returns whether a channel is known to have a ledger, because the node has joined it before. */
  @InternalApi
  default boolean contains(JoinBlock channel) {
    return false;
  }

  /**
   * Returns whether these ledgers are optional, meaning that the node keeps them by default and not
   * because the operator asked for them. A problem with an optional ledger affects only its
   * channel, whereas a problem with any other ledger stops the node.
   */
  default boolean isOptional() {
    return false;
  }

  /**
   * Opens a replacement for a ledger that turned out to be unusable and has been closed.
   *
   * @throws SetupException if the operator has to decide what to do; the default implementation
   *     always throws {@code failure}
   */
  default Ledger replace(JoinBlock channel, SetupException failure) {

    throw failure;
  }

  /**
   * Returns whether the node backfills these ledgers to block 0. A ledger is backfilled only if it
   * is a {@link dev.hearsay.domain.port.BackfillableLedger}.
   */
  default boolean backfills() {
    return true;
  }

  /**
   * Returns a store with the same ledgers, which the node does not backfill. Blocks that were
   * backfilled earlier are still served.
   */
  default LedgerStore withoutBackfill() {
    LedgerStore store = this;
    return new LedgerStore() {
      @Override
      public Ledger open(JoinBlock channel) {
        return store.open(channel);
      }

      @Override
      public boolean contains(JoinBlock channel) {
        return store.contains(channel);
      }

      @Override
      public boolean isOptional() {
        return store.isOptional();
      }

      @Override
      public Ledger replace(JoinBlock channel, SetupException failure) {
        return store.replace(channel, failure);
      }

      @Override
      public boolean backfills() {
        return false;
      }
    };
  }

  /**
   * Returns a store that does not keep any blocks. With this store, a restarted process starts over
   * at the block after the join block.
   */
  static LedgerStore none() {
    return channel -> new NoLedger("");
  }
}
