// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.commit;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.port.Ledger;

/**
 * The port through which a node opens the {@link Ledger} of each of its channels. The node closes
 * the ledgers.
 */
@FunctionalInterface
public interface LedgerStore {

  /**
   * Opens the ledger of a channel that the node is about to join. The ledger is empty, or has
   * earlier blocks of this channel.
   *
   * @throws SetupException if the ledger cannot be used
   */
  Ledger open(JoinBlock channel);

  /**
   * Whether the node keeps these ledgers by default, without being asked to. A problem with such a
   * ledger affects only its channel; a problem with any other ledger stops the node.
   */
  default boolean isOptional() {
    return false;
  }

  /**
   * Opens a replacement for a ledger that could not be used and is closed.
   *
   * @throws SetupException {@code failure}, if the operator has to decide; this is the default
   */
  default Ledger replace(JoinBlock channel, SetupException failure) {
    throw failure;
  }

  /** Stores no blocks, so a new process starts again after the join block. */
  static LedgerStore none() {
    return channel -> new NoLedger();
  }
}
