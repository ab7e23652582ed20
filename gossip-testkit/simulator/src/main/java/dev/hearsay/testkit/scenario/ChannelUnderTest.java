// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.Optional;

/** A channel of a {@link Scenario}: its orderers, its members, and their ledgers. */
interface ChannelUnderTest extends SimulationListener {

  /** Lets a node that was just started join and subscribe, if it is a member. */
  void join(SimulatedNode node);

  /** Has the orderers create the next block, with so many bytes of data. */
  void createBlock(int bytes);

  boolean isMember(String node);

  /** How many members an organization has. */
  int members(OrgId org);

  boolean isPublisher(SimulatedNode node);

  boolean hasOrganization(OrgId org);

  /** The number of the newest block; 0 before the first. */
  long newest();

  /** A block of the orderers; empty if there is none of that number. */
  Optional<Bytes> block(long number);

  /** The height of a member's ledger. */
  long height(SimulatedNode member);

  /** Whether a member's application has received a block. */
  boolean has(SimulatedNode member, long number);
}
