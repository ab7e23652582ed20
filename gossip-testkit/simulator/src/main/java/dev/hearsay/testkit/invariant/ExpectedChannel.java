// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.Optional;

/** The part of the {@link ExpectedState} that describes one channel's blocks and ledgers. */
@InternalApi
public interface ExpectedChannel {

  /** Returns the number of the orderers' latest block, or 0 if they have not created any yet. */
  long newest();

  /**
   * Returns the block with the given number as the orderers created it, or empty if there is none.
   */
  Optional<Bytes> block(long number);

  /**
   * Returns whether a member's application has received a block, whether or not it was committed.
   */
  boolean has(SimulatedNode member, long number);

  /** Returns a member's ledger height, which is the number of the first block it is missing. */
  long height(SimulatedNode member);

  /**
   * Returns whether a member was removed from the channel and therefore need not keep up with it.
   */
  default boolean wasRemoved(SimulatedNode member) {
    return false;
  }

  /** Returns whether a lying orderer signed a block. Gossip cannot always reject such a block. */
  default boolean isForged(Bytes block) {
    return false;
  }
}
