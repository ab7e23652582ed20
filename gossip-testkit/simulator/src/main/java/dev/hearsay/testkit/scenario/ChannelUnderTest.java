// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.Optional;

/** A channel in a {@link Scenario}, with its orderers, its members and their ledgers. */
interface ChannelUnderTest extends SimulationListener {

  /** Makes a newly started node join the channel and subscribe to it, if the node is a member. */
  void join(SimulatedNode node);

  /** Makes the orderers create the next block, with the given amount of data. */
  void createBlock(int bytes);

  boolean isMember(String node);

  /** Returns the number of channel members in an organization. */
  int members(OrgId org);

  boolean isPublisher(SimulatedNode node);

  boolean hasOrganization(OrgId org);

  /** Returns the number of the latest block, or 0 if none has been created yet. */
  long newest();

  /** Returns the orderers' block with the given number, or empty if there is none. */
  Optional<Bytes> block(long number);

  /** Returns the height of a member's ledger. */
  long height(SimulatedNode member);

  /** Returns whether a member's application has received a block. */
  boolean has(SimulatedNode member, long number);
}
