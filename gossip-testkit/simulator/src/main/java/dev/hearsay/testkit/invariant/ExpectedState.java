// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.List;
import java.util.Optional;

/**
 * What invariants compare nodes with: who is in which channel, which blocks exist, and which nodes
 * are affected by faults.
 */
@InternalApi
public interface ExpectedState {

  /** All channels. */
  List<ChannelId> channels();

  /** Whether the node or adversary called {@code name} belongs to a channel. */
  boolean isMember(ChannelId channel, String name);

  /** Whether a member was removed from a channel, so that it need not keep up with it. */
  default boolean wasRemoved(ChannelId channel, SimulatedNode member) {
    return false;
  }

  /** The block of that number as the orderers created it; empty if there is none. */
  Optional<Bytes> published(ChannelId channel, long number);

  /** The number of the newest block of the orderers; 0 before the first. */
  long newest(ChannelId channel);

  /** Whether a member's embedder has received a block, committed or not. */
  boolean has(ChannelId channel, SimulatedNode member, long number);

  /** The ledger height of a member: the number of the first block that it lacks. */
  long height(ChannelId channel, SimulatedNode member);

  /** Whether {@code one} may see {@code other} in its membership. */
  boolean isEntitled(SimulatedNode one, SimulatedNode other);

  /** Whether a fault affects the node, or did until a short time ago. */
  boolean isAffected(SimulatedNode node);
}
