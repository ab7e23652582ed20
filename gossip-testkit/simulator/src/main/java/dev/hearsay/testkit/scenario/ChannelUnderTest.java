// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.invariant.ExpectedChannel;
import dev.hearsay.testkit.simulation.BlockContent;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A channel in a {@link Scenario}, with its orderers, its members and their ledgers. */
abstract class ChannelUnderTest implements ExpectedChannel, SimulationListener {

  /** The members of each organization. An organization's first member is its anchor peer. */
  final Map<OrgId, List<SimulatedNode>> members = new LinkedHashMap<>();

  private final int publishersPerOrg;

  ChannelUnderTest(int publishersPerOrg) {
    this.publishersPerOrg = publishersPerOrg;
  }

  final List<SimulatedNode> membersOf(OrgId org) {
    return members.getOrDefault(org, List.of());
  }

  final List<SimulatedNode> publishers(OrgId org) {
    return membersOf(org).stream().limit(publishersPerOrg).toList();
  }

  final boolean isPublisher(SimulatedNode node) {
    return publishers(node.org()).contains(node);
  }

  final boolean hasOrganization(OrgId org) {
    return members.containsKey(org);
  }

  /** Makes a newly started node join the channel and subscribe to it, if the node is a member. */
  abstract void join(SimulatedNode node);

  /** Makes the orderers create the next block, with the given content. */
  abstract void createBlock(BlockContent content);

  abstract boolean isMember(String node);
}
