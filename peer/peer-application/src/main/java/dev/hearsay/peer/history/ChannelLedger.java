// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.history;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import java.util.Optional;

/** What the state machines in this package need to know about a channel's ledger. Thread-safe. */
public interface ChannelLedger {

  /** Returns the newest known configuration. */
  ChannelConfig config();

  /** Returns whether that configuration lists the local organization. */
  boolean isMember();

  /** Returns the orderers in that configuration. */
  OrderingService orderers();

  /** Returns the number of the next block, unsigned. */
  long height();

  /** Returns the number of the join block, unsigned. */
  long joinNumber();

  /** Returns the join block, or empty if it can no longer be read. */
  Optional<Bytes> joinBlock();

  /** Returns whether blocks are stored, but none so far other than the join block. */
  boolean isNew();

  /**
   * Returns the number of a configuration block between the ledger and a later block, if that block
   * shows one. The number is 0 if it is unknown, because a configuration block names only itself.
   */
  Optional<Long> missingConfiguration(Bytes block);

  /** Returns whether the node keeps the channel's blocks. */
  boolean isStored();

  /**
   * Returns the lowest block number that the application's consumer does not want to be skipped.
   */
  long requiredFrom();

  /** Lets the ledger skip to a block, because every source lacks the next block. */
  void allowSkipTo(long number);
}
