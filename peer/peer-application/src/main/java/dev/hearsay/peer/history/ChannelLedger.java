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

  /** Returns whether a later block shows that a configuration lies between the ledger and it. */
  boolean lacksConfigurationFor(Bytes block);

  /** Returns whether the node keeps the channel's blocks. */
  boolean isStored();

  /**
   * Returns the number of the last configuration before a block, or 0 if the block does not say.
   */
  long configurationBefore(Bytes block);

  /**
   * Returns the lowest block number that the application's consumer does not want to be skipped.
   */
  long requiredFrom();

  /** Lets the ledger skip to a block, because every source lacks the next block. */
  void allowSkipTo(long number);
}
