// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.List;
import java.util.Optional;

/**
 * The ground truth that invariants compare nodes against: who is in which channel, which blocks
 * exist, and which nodes are affected by faults.
 */
@InternalApi
public interface ExpectedState {

  /** Returns all channels. */
  List<ChannelId> channels();

  /** Returns whether the node or adversary called {@code name} belongs to a channel. */
  boolean isMember(ChannelId channel, String name);

  /** Returns whether a member was removed from a channel and therefore need not keep up with it. */
  default boolean wasRemoved(ChannelId channel, SimulatedNode member) {
    return false;
  }

  /**
   * Returns the block with the given number as the orderers created it, or empty if there is none.
   */
  Optional<Bytes> published(ChannelId channel, long number);

  /** Returns whether a lying orderer signed a block. Gossip cannot always reject such a block. */
  default boolean isForged(Bytes block) {
    return false;
  }

  /** Returns the number of the orderers' latest block, or 0 if they have not created any yet. */
  long newest(ChannelId channel);

  /**
   * Returns whether a member's application has received a block, whether or not it was committed.
   */
  boolean has(ChannelId channel, SimulatedNode member, long number);

  /** Returns a member's ledger height, which is the number of the first block it is missing. */
  long height(ChannelId channel, SimulatedNode member);

  /** Returns whether {@code one} is allowed to see {@code other} in its membership view. */
  boolean isEntitled(SimulatedNode one, SimulatedNode other);

  /** Returns whether a fault affects the node now or did so recently. */
  boolean isAffected(SimulatedNode node);
}
