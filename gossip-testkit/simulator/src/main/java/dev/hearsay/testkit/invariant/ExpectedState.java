// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.List;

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

  /** Returns the blocks and ledgers of one of the {@link #channels()}. */
  ExpectedChannel of(ChannelId channel);

  /** Returns whether {@code one} is allowed to see {@code other} in its membership view. */
  boolean isEntitled(SimulatedNode one, SimulatedNode other);

  /** Returns whether a fault affects the node now or did so recently. */
  boolean isAffected(SimulatedNode node);
}
